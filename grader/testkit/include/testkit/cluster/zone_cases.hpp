// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A random region on random sites, with what each function of 5i says about it (check_answers).
//
// Node numbers have gaps, and the nodes of a zone are not neighbours. The larger cases also have
// many nodes, and numbers beyond 32 bits. Only the answer of goes_first may be one of several.
// Thread rule: a value type.
#pragma once

#include <patina/base/random.hpp>
#include <patina/cluster/sites.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace testkit::cluster {

struct ZoneCase {
  using NodeId = patina::cluster::NodeId;

  patina::cluster::Sites sites;
  patina::raft::Configuration members;  // may be joint
  NodeId leader, from, to;              // `from` is a living voter, and `to` a living learner
  std::string preferred;
  std::vector<NodeId> removable;  // the voters, with at most one dead follower

  bool outlives = true, is_worth_moving = false;
  NodeId place, goes_first, next_leader;
  patina::raft::Configuration exchanged;  // if the region is not joint

  std::string story() const;
  // `goes_first`, if the contract allows this answer for all voters; otherwise the answer itself.
  NodeId judged_removal(NodeId answer) const;
};

ZoneCase draw_zone_case(patina::base::Random& random, std::uint64_t size);
// The same, but the leader may be the only voter.
ZoneCase draw_any_zone_case(patina::base::Random& random, std::uint64_t size);

}  // namespace testkit::cluster
