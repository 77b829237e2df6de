// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Zones, with a map of how many replicas each zone has, and lists that are sorted by one rule after
// the other: a stable sort by the last rule first. The loss of a zone is tried by counting those
// that are left of each list of voters.
#pragma once

#include <patina/cluster/sites.hpp>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace patina::cluster {

using ZoneCounts = std::map<std::string, int>;

inline ZoneCounts counts_of(const std::vector<NodeId>& voters, const Sites& sites) {
  ZoneCounts counts;
  for (const Site& site : sites) {
    int& count = counts[site.zone];
    if (site.health == Health::dead) continue;
    for (const NodeId node : voters)
      if (node == site.node) ++count;
  }
  return counts;
}

// Is a majority of the list alive, without any one zone?
inline bool is_spread(const std::vector<NodeId>& voters, const Sites& sites) {
  const ZoneCounts counts = counts_of(voters, sites);
  int alive = 0;
  for (const auto& [zone, count] : counts) alive += count;
  for (const auto& [zone, count] : counts)
    if (2 * (alive - count) <= static_cast<int>(voters.size())) return false;
  return true;
}

inline bool outlives(const raft::Configuration& members, const Sites& sites) {
  return is_spread(members.voters, sites) &&
         (!members.is_joint() || is_spread(members.old_voters, sites));
}

inline NodeId place_for(const std::vector<NodeId>& voters, const Sites& sites) {
  ZoneCounts counts = counts_of(voters, sites);
  Sites open;
  for (const Site& site : sites)
    if (site.has_room && !std::binary_search(voters.begin(), voters.end(), site.node))
      open.push_back(site);
  if (open.empty()) return raft::no_node;
  std::stable_sort(open.begin(), open.end(),
                   [](const Site& a, const Site& b) { return a.replicas < b.replicas; });
  std::stable_sort(open.begin(), open.end(),
                   [&](const Site& a, const Site& b) { return counts[a.zone] < counts[b.zone]; });
  return open.front().node;
}

inline NodeId goes_first(const std::vector<NodeId>& voters, NodeId leader, const Sites& sites) {
  ZoneCounts counts = counts_of(voters, sites);
  Sites here;
  for (const NodeId node : voters)
    if (node != leader) here.push_back(site_of(sites, node));
  std::stable_sort(here.begin(), here.end(),
                   [](const Site& a, const Site& b) { return a.replicas > b.replicas; });
  std::stable_sort(here.begin(), here.end(),
                   [&](const Site& a, const Site& b) { return counts[a.zone] > counts[b.zone]; });
  std::stable_partition(here.begin(), here.end(),
                        [](const Site& site) { return site.health == Health::dead; });
  return here.empty() ? raft::no_node : here.front().node;
}

inline raft::Configuration exchange(const raft::Configuration& members, NodeId comes, NodeId goes) {
  std::set<NodeId> voters(members.voters.begin(), members.voters.end());
  std::set<NodeId> learners(members.learners.begin(), members.learners.end());
  voters.erase(goes);
  voters.insert(comes);
  learners.erase(comes);
  return {{voters.begin(), voters.end()}, {}, {learners.begin(), learners.end()}};
}

// Counted without the replica that moves: then both zones can be compared as they are.
inline bool is_worth_moving(const std::vector<NodeId>& voters, NodeId from, NodeId to,
                            const Sites& sites) {
  std::vector<NodeId> others = voters;
  std::erase(others, from);
  ZoneCounts counts = counts_of(others, sites);
  const Site &source = site_of(sites, from), &target = site_of(sites, to);
  if (counts[target.zone] < counts[source.zone]) return true;
  if (counts[target.zone] > counts[source.zone]) return false;
  return source.replicas > target.replicas + 1;
}

inline NodeId leader_for(const std::vector<NodeId>& voters, NodeId leader,
                         const std::string& preferred, const Sites& sites) {
  std::vector<NodeId> better;
  for (const NodeId node : voters)
    if (site_of(sites, node).zone == preferred &&
        (node == leader || site_of(sites, node).health == Health::well))
      better.push_back(node);
  const bool stays = better.empty() || std::count(better.begin(), better.end(), leader) > 0;
  return stays ? leader : better.front();
}

}  // namespace patina::cluster
