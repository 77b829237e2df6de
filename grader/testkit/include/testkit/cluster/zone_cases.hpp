// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Draws random cases of 5i for check_answers. A case has a region whose nodes are in random zones,
// and the expected result of each function of 5i.
//
// Node ids have gaps, and the ids in one zone need not be consecutive. The larger cases also have
// many nodes, and ids beyond 32 bits. Only goes_first() may have more than one right answer.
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
  patina::raft::Configuration members;  // may be a joint configuration
  NodeId leader, from, to;              // `from` is a living voter, and `to` a living learner
  std::string preferred;
  // All voters, except that only the first of several dead followers is included.
  std::vector<NodeId> removable;

  bool outlives = true, is_worth_moving = false;
  NodeId place, goes_first, next_leader;
  // The expected result of exchange(): `to` has replaced `from` as a voter. The old voters of a
  // joint configuration are ignored.
  patina::raft::Configuration exchanged;

  std::string story() const;
  // Any dead follower is a right answer of goes_first(), and so is any node if the leader is the
  // only voter. In these cases this returns the expected answer, and otherwise `answer` itself.
  NodeId judged_removal(NodeId answer) const;
};

ZoneCase draw_zone_case(patina::base::Random& random, std::uint64_t size);

}  // namespace testkit::cluster
