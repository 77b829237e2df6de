// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "restore_mark.hpp"

#include <patina/shell/words.hpp>
#include <patina/timer.hpp>

namespace patina::app {

// The timeout is short, because `patina status` has to answer even if there is no quorum.
Task<std::string> restore_status(mvcc::Service& service) {
  mvcc::Get question{restore_mark, mvcc::newest, {}};
  auto asking = timeout(std::chrono::milliseconds(500), mvcc::ask(service, std::move(question)));
  const auto answer = co_await std::move(asking);
  if (!answer.has_value() || !answer->has_value() || !answer->value().value) co_return "";
  co_return "unfinished restore of " + shell::quoted(answer->value().value->substr(0, 100)) +
      ": unless it is running, repeat `patina restore` with that file\n";
}

}  // namespace patina::app
