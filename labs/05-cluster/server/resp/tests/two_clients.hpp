// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// TwoClients: two sessions on a store in memory, in virtual time. Each request takes a millisecond,
// so commands that run side by side interleave.
//
// Interface:
//   world.ann("SET k v; GET k")     runs inline commands, and returns the replies with a space for
//                                   each line end: "+OK $1 v"
//   world.bob(...)                  the same on the other connection
// A script may begin a transaction with BEGIN (kept_id.hpp).
// Thread rule: the executor's thread.
#pragma once

#include "kept_id.hpp"
#include "local_cluster.hpp"

#include <server/resp/inline_command.hpp>

#include <algorithm>
#include <chrono>
#include <sstream>
#include <string>
#include <utility>

namespace patina {

struct TwoClients final : mvcc::Service {
  Task<Result<mvcc::Timestamp, mvcc::Unreachable>> timestamp() override {
    co_await sleep_for(std::chrono::milliseconds(1));
    co_return co_await cluster.timestamp();
  }
  Task<Result<mvcc::Answer, mvcc::Unreachable>> call(mvcc::Request request) override {
    co_await sleep_for(std::chrono::milliseconds(1));
    co_return co_await cluster.call(std::move(request));
  }

  static Task<std::string> talk(resp::Session& session, std::string script, int delay_ms = 0,
                                KeptId* kept = nullptr) {
    KeptId own;
    if (kept == nullptr) kept = &own;
    co_await sleep_for(std::chrono::milliseconds(delay_ms));
    std::string replies;
    std::istringstream lines(script);
    for (std::string line; std::getline(lines, line, ';');) {
      resp::Words words = resp::split_inline(line).value_or(resp::Words{"unbalanced"});
      std::string reply = co_await session.run(kept->command(std::move(words)));
      replies += kept->reply(std::move(reply));
      session.release();
    }
    std::erase(replies, '\r');
    std::ranges::replace(replies, '\n', ' ');
    replies.pop_back();
    co_return replies;
  }
  std::string ann(std::string script) {
    return executor.block_on(talk(first, std::move(script), 0, &first_id));
  }
  std::string bob(std::string script) {
    return executor.block_on(talk(second, std::move(script), 0, &second_id));
  }

  VirtualTime time;
  Executor executor{time};
  LocalCluster cluster{time};
  resp::ScanCursors cursors;
  std::shared_ptr<resp::TransactionIds> ids = std::make_shared<resp::TransactionIds>();
  resp::Session first{*this, executor, cursors, cluster, nullptr, nullptr, ids};
  resp::Session second{*this, executor, cursors, cluster, nullptr, nullptr, ids};
  KeptId first_id, second_id;
};

}  // namespace patina
