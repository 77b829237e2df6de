// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// zone_aware_planner(): your functions of 5h and 5i, for a node's configuration. While no node has
// a zone it is replica_planner(), and calls nothing of 5i.
//
// ZonePlanner places the regions. The placement driver's own group is different: every node keeps a
// replica of it, because it holds the roster and the zones. So the planner chooses only which nodes
// vote. It picks as many voters as possible such that the group survives the loss of any one zone,
// and the other nodes are learners. If no choice survives that, all live nodes vote.
// Thread rule: a pure function.
#pragma once

#include <server/common/planner.hpp>

namespace patina::cluster {

Planner zone_aware_planner();

}  // namespace patina::cluster
