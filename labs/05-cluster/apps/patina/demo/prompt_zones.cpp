// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The commands of the demo for zones (5i) and for the loss of a node (5h): zones, lose, and start
// with a zone. Each waits until the cluster has done what it then reports.
#include "cli/addresses.hpp"
#include "ending.hpp"
#include "prompt.hpp"
#include "status/status_text.hpp"
#include "zone_layout.hpp"

#include <algorithm>
#include <chrono>
#include <set>
#include <string>
#include <thread>

namespace patina::app {
namespace {

using cluster::NodeId;
using cluster::RegionSeen;

int number_of(NodeId node) { return static_cast<int>(node.value()); }

std::string both_nodes(const std::vector<int>& zone) {
  return "nodes " + std::to_string(zone[0]) + " and " + std::to_string(zone[1]);
}

// Is a group where the placement driver wants it while all nodes are up?
bool is_in_place(const RegionSeen& seen) {
  std::set<std::string> zones;
  for (const NodeId node : seen.members.voters) zones.insert(ZoneLayout::zone_of(number_of(node)));
  const std::size_t voters =
      seen.region.group == cluster::map_group ? ZoneLayout::node_count : ZoneLayout::names.size();
  return !seen.members.is_joint() && seen.members.voters.size() == voters &&
         zones.size() == ZoneLayout::names.size() &&
         ZoneLayout::zone_of(number_of(seen.leader)) == ZoneLayout::zone_of(1);
}

bool is_anywhere(const RegionSeen&) { return true; }

}  // namespace

bool Prompt::has_zones() const { return nodes_.count() == ZoneLayout::node_count; }

std::vector<NodeId> Prompt::nodes_down() {
  std::vector<NodeId> down;
  for (int node = 1; node <= nodes_.count(); ++node)
    if (!nodes_.is_up(node)) down.emplace_back(static_cast<std::uint64_t>(node));
  return down;
}

// As of the members that the groups had when they last all had leaders.
bool Prompt::has_quorums() {
  if (auto groups = led_groups(nodes_)) groups_ = std::move(*groups);
  return std::ranges::all_of(groups_, [this](const RegionSeen& seen) {
    return seen.members.agrees([this](NodeId node) { return nodes_.is_up(number_of(node)); });
  });
}

bool Prompt::wait_for_groups(const std::function<bool(const RegionSeen&)>& is_so) {
  const std::size_t down = nodes_down().size();
  const auto end = std::chrono::steady_clock::now() + std::chrono::minutes(2);
  while (!is_ending() && std::chrono::steady_clock::now() < end && nodes_down().size() == down) {
    if (auto groups = led_groups(nodes_)) {
      groups_ = std::move(*groups);
      if (std::ranges::all_of(groups_, is_so)) return true;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
  for (const NodeId node : nodes_down().size() == down ? std::vector<NodeId>() : nodes_down())
    say("node " + raft::to_string(node) + " is down: " + nodes_.last_sign_of_life(number_of(node)));
  complain("the cluster has not settled: status shows where it stands");
  return false;
}

bool Prompt::start_zones() {
  ZoneLayout::start(nodes_);
  if (!wait_for_groups(is_in_place)) return false;
  ZoneLayout::keep(nodes_);
  return true;
}

bool Prompt::need_zones() {
  if (has_zones()) return true;
  say("The nodes restart in the zones north, south and west, and a second node joins each zone.");
  return start_zones();
}

void Prompt::zones() {
  if (!need_zones()) return;
  if (!has_quorums()) return complain("there is no quorum: start a node or a zone");
  if (!wait_for_groups(is_anywhere)) return;
  std::string table = zones_text(ZoneLayout::zoning(), groups_, nodes_down());
  table.pop_back();
  say(table);
}

void Prompt::lose(const Words& words) {
  const int node = read_number<int>(words[1]).value_or(0);
  const bool is_node = node >= 1 && node <= ZoneLayout::node_count;
  const std::vector<int> lost = is_node ? std::vector{node} : ZoneLayout::nodes_in(words[1]);
  if (lost.empty())
    return complain("there are nodes 1 to 6, and north, south and west, as in: lose north");
  if (!need_zones()) return;
  const std::string name = (is_node ? "node " : "the ") + words[1];
  static_cast<void>(has_quorums());
  bool was_up = false;
  for (const int each : lost) was_up = nodes_.kill(each) || was_up;
  if (!was_up && !is_node) return complain(name + " is down already");
  const std::string down = name + " is down" + (is_node ? "" : " (" + both_nodes(lost) + ")");
  const std::string back = "start " + words[1] + " brings it back";
  if (!has_quorums()) return say(down + ", and there is no quorum without it: " + back);
  if (is_node) return replace(node);
  if (wait_for_groups(is_anywhere)) say(down + ". The other zones lead all regions; " + back);
}

void Prompt::replace(int node) {
  const std::string name = "node " + std::to_string(node);
  if (nodes_down().size() > ZoneLayout::node_count - ZoneLayout::names.size())
    return say(name + " is down, and too few nodes are left to replace its replicas");
  say(name + " is down. After " + std::to_string(ZoneLayout::dead_after_s) +
      " s it counts as dead, and its replicas are replaced");
  const auto is_replaced = [node](const RegionSeen& seen) {
    const NodeId dead{static_cast<std::uint64_t>(node)};
    if (seen.region.group == cluster::map_group) return !seen.members.is_voter(dead);
    return !seen.members.has(dead) && seen.members.voters.size() == ZoneLayout::names.size();
  };
  if (wait_for_groups(is_replaced)) say("every region has three replicas without " + name);
}

void Prompt::start_zone(const std::string& zone) {
  const std::vector<int> nodes = ZoneLayout::nodes_in(zone);
  bool was_down = false;
  for (const int node : nodes) was_down = nodes_.start(node) || was_down;
  if (!was_down) return complain("the " + zone + " is up already");
  const std::string up = "the " + zone + " is up (" + both_nodes(nodes) + ")";
  if (!nodes_down().empty()) return say(up + ", and catches up with the others");
  if (wait_for_groups(is_in_place))
    say(up + ". Each region has a replica in each zone, and its leader in the north");
}

}  // namespace patina::app
