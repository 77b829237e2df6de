// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// PlayedFollower: one peer in the generated test of a leader's replication (3b), and what the
// leader must know about it.
//
// Interface:
//   follower.answer(message, base)   handles an append_entries, and returns the response
//   progress_of(node, peer)          the leader's match_index and next_index for this peer
// Thread rule: one thread.
#pragma once

#include <testkit/raft/messages.hpp>
#include <testkit/raft/solo.hpp>

#include <cstdint>
#include <vector>

namespace testkit::raft {

using LogTerms = std::vector<std::uint64_t>;  // the terms of a log's entries, by index

// A correct follower that the test simulates. It has all entries up to the leader's base (the end
// of the leader's snapshot), and knows that they are committed.
struct PlayedFollower {
  LogTerms terms;
  bool hints_terms = true;
  Index confirmed = {};    // the highest index in an acknowledgement that the leader has received
  bool is_probed = false;  // its refusal has moved next_index back, and it has not agreed since
  bool is_probe_due = false;  // the leader is handling that refusal, and may send one message

  Message answer(const Message& it, std::uint64_t base) {
    const std::uint64_t id = it.to.value();
    const std::uint64_t after = it.log_index.value();
    if (after >= terms.size()) return refuse(id, it.term.value(), after, {terms.size(), 0});
    if (Term{terms[after]} != it.log_term) {
      std::uint64_t first = after;
      while (first - 1 > base && terms[first - 1] == terms[after]) --first;
      return refuse(id, it.term.value(), after, {first, hints_terms ? terms[after] : 0});
    }
    for (const Entry& each : it.entries) {
      const std::uint64_t index = each.index.value();
      if (index < terms.size() && Term{terms[index]} == each.term) continue;
      terms.resize(index);
      terms.push_back(each.term.value());
    }
    return accept(id, it.term.value(), after + it.entries.size());
  }
};

inline patina::raft::PeerStatus progress_of(const Solo& node, NodeId peer) {
  for (const patina::raft::PeerStatus& each : node.status().peers)
    if (each.id == peer) return each;
  return {};
}

}  // namespace testkit::raft
