// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Wraps the learner's functions of 5i, so that a failure report shows their calls and the sites of
// the nodes (testkit/noted_call.hpp). A test selects the wrappers with using-declarations.
// Thread rule: one thread.
#pragma once

#include <patina/cluster/zones.hpp>
#include <testkit/cluster/scene_words.hpp>

#include <string>
#include <vector>

namespace testkit::noted_zones {

using cluster::note_sites;
using patina::cluster::NodeId;
using patina::cluster::Sites;
using patina::raft::Configuration;
using Voters = std::vector<NodeId>;

inline constexpr auto outlives = [](const Configuration& members, const Sites& sites) {
  note_sites(sites);
  return noted_call([&] { return patina::cluster::outlives(members, sites); }, "outlives(", members,
                    ")");
};

inline constexpr auto place_for = [](const Voters& voters, const Sites& sites) {
  note_sites(sites);
  return noted_call([&] { return patina::cluster::place_for(voters, sites); }, "place_for(voters ",
                    voters, ")");
};

inline constexpr auto goes_first = [](const Voters& voters, NodeId leader, const Sites& sites) {
  note_sites(sites);
  return noted_call([&] { return patina::cluster::goes_first(voters, leader, sites); },
                    "goes_first(voters ", voters, ", leader ", leader, ")");
};

inline constexpr auto exchange = [](const Configuration& members, NodeId comes, NodeId goes) {
  return noted_call([&] { return patina::cluster::exchange(members, comes, goes); }, "exchange(",
                    members, ", comes ", comes, ", goes ", goes, ")");
};

inline constexpr auto is_worth_moving = [](const Voters& voters, NodeId from, NodeId to,
                                           const Sites& sites) {
  note_sites(sites);
  return noted_call([&] { return patina::cluster::is_worth_moving(voters, from, to, sites); },
                    "is_worth_moving(voters ", voters, ", from ", from, ", to ", to, ")");
};

inline constexpr auto leader_for = [](const Voters& voters, NodeId leader,
                                      const std::string& preferred, const Sites& sites) {
  note_sites(sites);
  return noted_call([&] { return patina::cluster::leader_for(voters, leader, preferred, sites); },
                    "leader_for(voters ", voters, ", leader ", leader, ", ", preferred, ")");
};

}  // namespace testkit::noted_zones
