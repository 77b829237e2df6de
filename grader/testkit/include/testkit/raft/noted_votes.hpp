// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// NotedVotes wraps the learner's Votes (3a), so that a failure report shows its calls
// (testkit/noted_call.hpp).
// Thread rule: one thread.
#pragma once

#include <patina/raft/votes.hpp>
#include <testkit/noted_call.hpp>

#include <vector>

namespace testkit {

class NotedVotes {
 public:
  using NodeId = patina::raft::NodeId;

  NotedVotes() { note_parts("a new Votes"); }

  void clear() {
    note_parts("clear()");
    votes_.clear();
  }
  void record(NodeId node, bool is_granted) {
    note_parts("record(node ", node, ", ", is_granted, ")");
    votes_.record(node, is_granted);
  }
  bool has_majority(const std::vector<NodeId>& voters) const {
    return noted_call([&] { return votes_.has_majority(voters); }, "has_majority(", voters, ")");
  }
  bool has_lost(const std::vector<NodeId>& voters) const {
    return noted_call([&] { return votes_.has_lost(voters); }, "has_lost(", voters, ")");
  }

 private:
  patina::raft::Votes votes_;
};

}  // namespace testkit
