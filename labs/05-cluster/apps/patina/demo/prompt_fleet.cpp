// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The command of the demo that loses a node for good: `lose N` (5h). It runs in a model with five
// nodes, because the three of the demo have no spare one.
#include "prompt.hpp"

#include <patina/base/not_implemented.hpp>
#include <server/pd/fleet.hpp>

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

std::string padded(std::string text, std::size_t width) {
  return text + std::string(width - std::min(width, text.size()), ' ');
}

// How many replicas each node has, and how it is.
std::string row_of(const cluster::Picture& picture, const cluster::Limits& limits) {
  std::map<NodeId, std::pair<int, int>> has;
  std::size_t whole = 0;
  for (const cluster::RegionSeen& region : picture.regions) {
    std::size_t alive = 0;
    for (const NodeId node : region.members.everyone()) ++has[node].first;
    for (const NodeId node : region.members.voters)
      if (picture.nodes[node.value() - 1].silent < limits.silent_after) ++alive;
    ++has[region.leader].second;
    if (alive >= limits.replicas) ++whole;
  }
  std::string row;
  for (const cluster::NodeSeen& node : picture.nodes) {
    const auto [replicas, leads] = has[node.id];
    std::string how = leads > 0 ? ", leads " + std::to_string(leads) : "";
    if (node.silent >= limits.silent_after) how = ", silent";
    if (node.silent >= limits.dead_after) how = ", dead";
    row += padded(std::to_string(replicas) + how, 12);
  }
  return row + std::to_string(whole) + " of " + std::to_string(picture.regions.size());
}

}  // namespace

void Prompt::lose(const Words& words) {
  if (words[1].size() != 1 || words[1] < "1" || words[1] > "5") return lose_zone(words[1]);
  const NodeId lost{static_cast<std::uint64_t>(words[1].front() - '0')};
  cluster::Limits limits;
  limits.dead_after = 30s;
  try {
    Fleet fleet(5, limits, 1);
    fleet.pass(5s);
    for (const char* const key : {"c", "f", "i", "l", "o"}) {
      fleet.split(key);
      fleet.pass(3s);
    }
    fleet.pass(60s);
    say("An in-memory model: five nodes and six regions. Node " + words[1] +
        " dies for good, and counts as dead after 30 s.\nReplicas on each node:\n  after  node 1"
        "      node 2      node 3      node 4      node 5      fully replicated");
    std::string last;
    const auto show = [&](int seconds) {
      const std::string row = row_of(fleet.picture(), limits);
      if (row != last) say("  " + padded(std::to_string(seconds) + " s", 7) + row);
      last = row;
    };
    show(0);
    fleet.silence(lost);
    for (int seconds = 1; seconds <= 120; ++seconds) {
      fleet.pass(1s);
      if (seconds >= 5) show(seconds);
    }
  } catch (const not_implemented_error& undone) {
    complain(undone.what());  // the code is a learner's
  }
}

}  // namespace patina::app
