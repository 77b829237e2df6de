// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Builds the Sites (the location of each node) for a test. For example, sites_in({"north", "north",
// "south"}) puts nodes 1 and 2 in one zone, and node 3 in another.
//
// Thread rule: a pure function.
#pragma once

#include <patina/cluster/sites.hpp>

#include <string>
#include <vector>

namespace testkit::cluster {

using patina::cluster::NodeId;
using patina::cluster::Site;
using patina::cluster::Sites;

Sites sites_in(const std::vector<std::string>& zones);

}  // namespace testkit::cluster
