// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Submission: consecutive autocommit commands of one connection, on their way through the Batcher.
//
// Invariant: replies[i] is the reply to commands[i]. Commands without a reply have not run.
// Thread rule: the executor's thread.
#pragma once

#include <patina/async/driver.hpp>
#include <patina/mvcc/timestamp.hpp>
#include <server/raftstore/signal.hpp>
#include <server/resp/abandonment.hpp>
#include <server/resp/command_table.hpp>
#include <server/resp/reply.hpp>

#include <cstddef>
#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace patina::resp {

struct ParsedCommand {
  Words words;
  const CommandRow* row = nullptr;     // null: it cannot run in a batch
  std::vector<std::string_view> keys;  // views into `words`
  std::size_t bytes = 0;               // the command's size in memory
};

struct Submission {
  std::deque<ParsedCommand> commands;
  std::size_t count = 0;  // how many commands may run. The Batcher may lower it, but not to 0
  Protocol protocol = Protocol::resp2;

  std::vector<std::string> replies;  // none: the first command has to run by itself
  mvcc::Timestamp transaction;
  cluster::Signal done;

  Time arrived{};
  std::optional<Time> contended_since;
  std::set<std::string> contended_keys{};      // where the first command has met conflicts or locks
  std::shared_ptr<Abandonment> abandonment{};  // null: it is never given up
  Time accounted_until{};
  Time::duration lock_wait{};  // the time spent waiting for locks, up to `accounted_until`

  void account(Time now, bool has_waited_for_lock) {
    if (has_waited_for_lock) lock_wait += now - accounted_until;
    accounted_until = now;
  }
  [[nodiscard]] bool is_given_up(Time now) const {
    if (abandonment == nullptr) return false;
    abandonment->on_wait(lock_wait);
    abandonment->on_pending(arrived);
    return abandonment->gives_up(now);
  }
};

}  // namespace patina::resp
