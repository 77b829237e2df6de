// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Scrubber: reads all rows of the node over and over, a few at a time, to detect corruption. A
// follower reads few rows otherwise, so damage would stay hidden until the node becomes leader.
//
// Interface:
//   scrubber.step(bytes)   reads about `bytes` bytes, and reports damage to NodeStore::on_error
// Thread rule: the executor's thread.
#pragma once

#include <server/raftstore/replica.hpp>

#include <cstddef>
#include <string>

namespace patina::cluster {

class Scrubber {
 public:
  explicit Scrubber(const NodeStore& store) : store_(store) {}

  void step(std::size_t bytes);

 private:
  const NodeStore& store_;
  std::size_t family_ = 0;
  std::string next_;
  std::size_t debt_ = 0;  // bytes read beyond the budget; later steps read that much less
};

}  // namespace patina::cluster
