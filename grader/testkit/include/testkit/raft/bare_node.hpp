// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// BareNode: a node with the rules of the core, which a test can put into states that only later
// tasks produce. For instance, it can lead although it is no member, as a removed node does (3f).
//
// If Features::snapshots is off, compact() does the work of task 3d by itself.
// labs/03-raft/tests/subject.cpp defines make_bare_node, so that an edit compiles no test again.
// Thread rule: one thread.
#pragma once

#include <patina/raft/node.hpp>

#include <memory>

namespace testkit::raft {

class BareNode : public patina::raft::Node {
 public:
  // These call the rules of the same names, whether or not a timer would.
  virtual void start_election() = 0;
  virtual void start_pre_election() = 0;  // without Features::pre_vote, it asks nobody
  virtual void step_down() = 0;           // become_follower, in the same term
  // The peer turns out to lack every entry. REQUIRES: it leads, and its log is compacted.
  virtual void send_snapshot(patina::raft::NodeId peer) = 0;

  // As when an entry with this configuration is appended. REQUIRES: follower or leader.
  virtual void use_configuration(const patina::raft::Configuration& configuration) = 0;
};

std::unique_ptr<BareNode> make_bare_node(const patina::raft::Config& config,
                                         const patina::raft::Restored& restored);

}  // namespace testkit::raft
