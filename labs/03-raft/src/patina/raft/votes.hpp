// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 3a: Votes, the answers to a candidate (paper, 5.2).
//
// Interface:
//   clear()                      a new election: there are no answers yet
//   record(node, is_granted)     a node's answer; only its first one counts
//   has_majority(voters)         have more than half of `voters` said yes?
//   has_lost(voters)             have so many of `voters` said no that a majority is impossible?
//
// Contract:
//   - only nodes in `voters` count, and each of them once, because a network may deliver an answer
//     twice;
//   - an empty list always has a majority and has never lost. This is needed for the empty
//     old_voters of a configuration that is not joint (3f);
//   - half of the voters are not a majority, and half that refuse are a loss.
// How you store them is up to you: a set, a list, a word of bits, or counters and a list of counted
// nodes. An id may be any 64-bit number. Memory does not grow with past elections.
// Thread rule: one thread.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/raft/types.hpp>

#include <vector>

namespace patina::raft {

class Votes {
 public:
  void clear() {
    not_implemented("3a", "forget all answers");
  }

  void record(NodeId node, bool is_granted) {
    not_implemented("3a", "remember the node's answer, if it is its first");
  }

  bool has_majority(const std::vector<NodeId>& voters) const {
    not_implemented("3a", "compare the voters who said yes with half of all voters");
  }

  bool has_lost(const std::vector<NodeId>& voters) const {
    not_implemented("3a", "compare the voters who said no with half of all voters");
  }

 private:
  // Fields and helpers of your own go here.
};

}  // namespace patina::raft
