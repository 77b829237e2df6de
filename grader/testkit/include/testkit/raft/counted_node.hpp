// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A node for tests of work and memory (testkit/work.hpp, testkit/growth.hpp).
//
// Interface:
//   counted_node(features)   node 1 of three, whose rules are compiled into the test's own file
//   forget(node)             clears Solo's records, which would otherwise count as the node's
//                            memory
// Thread rule: one thread.
#pragma once

#include <patina/raft/raft.hpp>
#include <testkit/raft/solo.hpp>

namespace testkit::raft {

inline Solo counted_node(const Features& features) {
  Config config{.id = NodeId{1}, .configuration = voters_up_to(3), .features = features};
  config.message_entries_max = 8;  // otherwise a resent message would grow with the log
  return Solo(config, {}, std::make_unique<patina::raft::Raft>(config, Restored{}));
}

inline void forget(Solo& node) {
  node.sent();
  node.reads.clear();
  node.applied.clear();
  node.disk = node.synced = {};
}

}  // namespace testkit::raft
