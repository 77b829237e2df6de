// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// KeyCount: counts the keys in this node's replicas. The command INFO reports the count, and
// `redis-cli --stat` shows it.
//
// Interface:
//   KeyCount keys(node, executor)   both must outlive `keys`. The executor's tasks must end before
//                                   `keys` is destroyed
//   keys.latest()                   starts a count unless one is running, and returns the result
//                                   of the last one. A small store is counted within the call
//
// INFO has to answer at once, and without a quorum. So KeyCount reads the node's own rows, a page
// at a time, and takes no timestamp. The count of a large store is therefore approximate: keys may
// change between two pages.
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
  std::optional<std::string> next_row_;  // where the running count continues, if there is one
  std::uint64_t counted_ = 0;            // the keys that the running count has found so far
  std::uint64_t last_ = 0;
};

}  // namespace patina::app
