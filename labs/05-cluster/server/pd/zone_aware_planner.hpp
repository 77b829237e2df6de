// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// zone_aware_planner(): returns a Planner that places replicas and leaders by zone, using your
// functions of tasks 5h and 5i. Set it in a node's configuration (NodeConfig::planner). As long as
// no node has a zone, it behaves like replica_planner(), and calls no function of 5i.
//
// ZonePlanner places the regions. The placement driver's own group is different: every node keeps a
// replica of it, because it holds the roster and the zones. So the planner chooses only which nodes
// vote. It picks the largest set of voters that keeps a quorum when any one zone fails, and the
// other nodes are learners. If there is no such set, all live nodes vote.
// Thread rule: a pure function.
#pragma once

#include <server/common/planner.hpp>

namespace patina::cluster {

Planner zone_aware_planner();

}  // namespace patina::cluster
