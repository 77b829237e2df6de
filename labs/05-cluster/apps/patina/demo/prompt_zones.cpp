// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The command of the demo that loses a zone for a while: `lose north` (5i). It runs in a model with
// six nodes in three zones.
#include "prompt.hpp"

#include <patina/base/not_implemented.hpp>
#include <server/pd/fleet.hpp>
#include <server/pd/zone_planner.hpp>

#include <algorithm>
#include <chrono>
#include <map>
#include <string>
#include <utility>

namespace patina::app {
namespace {

using namespace std::chrono_literals;
using cluster::Fleet;
using cluster::NodeId;

const std::string zones[] = {"north", "south", "west"};

std::string cell(std::string text) {
  return text + std::string(14 - std::min<std::size_t>(14, text.size()), ' ');
}

// How many replicas each zone has, how many regions are led there, and how many go on.
std::string row_of(const cluster::Picture& picture, const cluster::ZonePlanner& planner,
                   const cluster::Limits& limits) {
  std::map<std::string, std::pair<int, int>> has;
  std::size_t going_on = 0;
  const auto is_up = [&](NodeId node) {
    return picture.nodes[node.value() - 1].silent < limits.silent_after;
  };
  for (const cluster::RegionSeen& region : picture.regions) {
    for (const NodeId node : region.members.everyone()) ++has[planner.zone_of.at(node)].first;
    if (region.leader == raft::no_node) continue;
    ++has[planner.zone_of.at(region.leader)].second;
    if (region.members.agrees(is_up)) ++going_on;
  }
  std::string row;
  for (std::size_t i = 0; i < 3; ++i) {
    const auto [replicas, leads] = has[zones[i]];
    const std::string how = leads > 0 ? ", leads " + std::to_string(leads) : "";
    row += cell(std::to_string(replicas) + (is_up(NodeId{2 * i + 1}) ? how : ", silent"));
  }
  return row + std::to_string(going_on) + " of " + std::to_string(picture.regions.size());
}

}  // namespace

void Prompt::lose_zone(const std::string& lost) {
  const auto place = std::find(std::begin(zones), std::end(zones), lost) - std::begin(zones);
  if (place == 3)
    return complain("the models have nodes 1 to 5, and north, south and west, as in: lose north");
  const NodeId nodes[] = {NodeId(2 * place + 1), NodeId(2 * place + 2)};
  try {
    cluster::ZonePlanner planner{{}, "north"};
    for (std::uint64_t id = 1; id <= 6; ++id) planner.zone_of[NodeId{id}] = zones[(id - 1) / 2];
    const cluster::Limits limits;
    Fleet fleet(6, limits, 1);
    fleet.plan_by(planner);
    fleet.pass(5s);
    for (const char* const key : {"c", "f", "i", "l", "o"}) {
      fleet.split(key);
      fleet.pass(3s);
    }
    fleet.pass(120s);
    say("An in-memory model: two nodes in each of three zones, and " +
        std::to_string(fleet.picture().regions.size()) +
        " regions. Clients are in the north.\nThe " + lost +
        " is lost after 1 s, and back after 20 s. Replicas in each zone:\n  after  " +
        cell("north") + cell("south") + cell("west") + "available regions");
    std::string last;
    for (int seconds = 0; seconds <= 60; ++seconds) {
      const std::string row = row_of(fleet.picture(), planner, limits);
      const std::string time = std::to_string(seconds) + " s";
      if (row != last) say("  " + time + std::string(7 - time.size(), ' ') + row);
      last = row;
      if (seconds == 1)
        for (const NodeId node : nodes) fleet.silence(node);
      if (seconds == 20)
        for (const NodeId node : nodes) fleet.wake(node);
      fleet.pass(1s);
    }
  } catch (const not_implemented_error& undone) {
    complain(undone.what());  // the code is a learner's
  }
}

}  // namespace patina::app
