// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// KeyCount: how many keys this node's replicas hold, for INFO. `redis-cli --stat` shows it.
//
// Interface:
//   KeyCount keys(node, executor)   both must outlive it, and the executor's tasks must end first
//   keys.latest()                   begins a new count unless one is running, and gives the result
//                                   of the last one. A small store is counted within the call
//
// INFO has to answer at once, and without a quorum. So this reads the node's own rows, a page at a
// time, and takes no timestamp. A large count is not of one moment.
// Thread rule: the executor's thread.
#pragma once

#include <patina/task.hpp>
#include <server/node/node.hpp>

#include <cstdint>
#include <optional>
#include <string>

namespace patina::app {

class KeyCount {
 public:
  KeyCount(const cluster::Node& node, Executor& executor) : node_(node), executor_(executor) {}

  std::uint64_t latest();

 private:
  void count_page();
  Task<void> count_rest();

  const cluster::Node& node_;
  Executor& executor_;
  std::optional<std::string> next_row_;  // of the count that is running
  std::uint64_t counted_ = 0;            // by that count, so far
  std::uint64_t last_ = 0;
};

}  // namespace patina::app
