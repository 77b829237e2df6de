// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Test cases for every Raft function that needs a majority. They cover non-voting members
// (learners), a single voter, and joint configurations.
//
// Interface:
//   for (const QuorumCase& each : quorum_cases())
//   each.text()               describes the case, for the text of a step
//   each.config(features)     the Config of node 1
//   elected_leader(config)    a leader whose no-op entry no peer has acknowledged yet
//   settled_leader(config)    a leader whose no-op all peers have acknowledged; its mailbox is
//                             empty
// Thread rule: one thread.
#pragma once

#include <testkit/raft/changing.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace testkit::raft {

struct QuorumCase {
  Configuration members;
  std::vector<std::uint64_t> answering;
  bool is_majority;  // whether `answering` and node 1 together are a majority

  Config config(const Features& features) const {
    return {.id = NodeId{1}, .configuration = members, .features = features};
  }

  std::string text() const {
    std::string result = "voters" + listed(members.voters);
    if (members.is_joint()) result += ", old voters" + listed(members.old_voters);
    if (!members.learners.empty()) result += ", learners" + listed(members.learners);
    if (answering.empty()) return result + "; nobody answers node 1";
    return result + "; node 1 gets answers from" + listed(raft::voters(answering).voters);
  }

 private:
  static std::string listed(const std::vector<NodeId>& nodes) {
    std::string result;
    for (const NodeId node : nodes) result += " " + std::to_string(node.value());
    return result;
  }
};

inline std::vector<QuorumCase> quorum_cases() {
  const Configuration three = raft::with_learners(voters({1, 2, 3}), {4, 5});
  const Configuration four = raft::with_learners(voters({1, 2, 3, 4}), {5});
  const Configuration moving = raft::with_learners(joint({1, 2, 3}, {1, 4, 5}), {6});
  const Configuration shrinking = raft::with_learners(joint({1, 2, 3}, {1}), {3});
  const Configuration growing = joint({1}, {1, 2, 3});
  const Configuration leaving = joint({1, 2, 3}, {2, 3, 4});
  return {
      {three, {4, 5}, false},     {three, {3}, true},
      {four, {2, 2, 5}, false},   {four, {2, 4}, true},
      {voters({1}), {}, true},    {raft::with_learners(voters({1}), {2, 3}), {}, true},
      {moving, {2, 3, 6}, false}, {moving, {4, 5, 6}, false},
      {moving, {3, 5}, true},     {shrinking, {}, false},
      {shrinking, {3}, true},     {growing, {}, false},
      {growing, {2}, true},       {leaving, {2}, false},
      {leaving, {2, 4}, true},
  };
}

inline Solo elected_leader(const Config& config) {
  Solo node(config);
  for (auto left = config.election_ticks_max; left > 0 && node.role() == Role::follower; --left)
    node.tick();
  if (node.role() != Role::leader) node.become_leader();
  return node;
}

inline Solo settled_leader(const Config& config) {
  Solo node = raft::elected_leader(config);
  for (const NodeId peer : config.configuration.everyone())
    if (peer != config.id) raft::agree(node, {peer.value()});
  node.sent();
  return node;
}

}  // namespace testkit::raft
