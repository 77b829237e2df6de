// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// RedundancyWatch: the invariants of membership changes, for the groups that a node leads.
//
//   cluster.redundancy   a change keeps as many live voters as there were, or at least `copies`
//   cluster.quorum       after a change, a majority of the voters is alive
// Thread rule: one thread.
#pragma once

#include <testkit/cluster/members.hpp>

#include <map>
#include <set>
#include <vector>

namespace testkit::cluster {

class RedundancyWatch {
 public:
  void check(sim::Run& run, const patina::cluster::NodeStatus& status, std::size_t copies);

  // Nodes that the checks count as dead. Call check() on all earlier membership changes before
  // adding a node: the next check() assumes that the node was dead when the changes were made.
  std::set<NodeId> dead;

 private:
  std::size_t alive(const std::vector<NodeId>& voters) const;

  std::map<patina::cluster::GroupId, std::vector<NodeId>> voters_;
};

}  // namespace testkit::cluster
