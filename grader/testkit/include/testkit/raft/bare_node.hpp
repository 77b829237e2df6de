// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// BareNode: a Raft node that runs the learner's rules, and that a test can put into states that
// only later tasks produce. For instance, it can be the leader without being a member, as happens
// to a leader that is being removed (3f).
//
// If Features::snapshots is off, compact() shortens the log without calling the learner's code of
// task 3d.
// labs/03-raft/tests/subject.cpp defines make_bare_node, so a learner's edit recompiles no test.
// Thread rule: one thread.
#pragma once

#include <patina/raft/node.hpp>

#include <memory>

namespace testkit::raft {

class BareNode : public patina::raft::Node {
 public:
  // These three call the learner's Raft functions directly, without waiting for a timer to fire.
  virtual void start_election() = 0;
  virtual void start_pre_election() = 0;  // sends nothing without Features::pre_vote
  virtual void step_down() = 0;           // become_follower, in the same term
  // Sends the snapshot, as if the leader had found that the peer lacks the compacted entries.
  // REQUIRES: this node is the leader, and its log is compacted.
  virtual void send_snapshot(patina::raft::NodeId peer) = 0;

  // Switches to this configuration, as if an entry with it had been appended.
  // REQUIRES: this node is a follower or the leader.
  virtual void use_configuration(const patina::raft::Configuration& configuration) = 0;
};

std::unique_ptr<BareNode> make_bare_node(const patina::raft::Config& config,
                                         const patina::raft::Restored& restored);

}  // namespace testkit::raft
