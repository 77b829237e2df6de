// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/placement_cases.hpp>

#include <testkit/channel.hpp>
#include <testkit/cluster/placement_referee.hpp>
#include <testkit/noted_call.hpp>

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

namespace testkit::cluster {
namespace {

using namespace patina::cluster;
using patina::base::Random;

// Takes up to `count` nodes out of `free`. It prefers the first ones, so that loads differ.
std::vector<NodeId> take_nodes(std::vector<NodeId>& free, std::size_t count, Random& random) {
  std::vector<NodeId> taken;
  while (taken.size() < count && !free.empty()) {
    taken.push_back(free[random.below(1 + random.below(free.size()))]);
    std::erase(free, taken.back());
  }
  std::sort(taken.begin(), taken.end());
  return taken;
}

// Each irregularity of the members has a chance of one in `calm`.
RegionSeen draw_region(std::vector<NodeId> free, const Limits& limits, std::uint64_t calm,
                       Random& random) {
  RegionSeen seen;
  patina::raft::Configuration& members = seen.members;
  const std::size_t voters = limits.replicas - 1 + (random.chance(2, calm) ? random.below(4) : 1);
  members.voters = take_nodes(free, voters, random);
  if (random.chance(1, calm)) members.learners = take_nodes(free, 1 + random.below(2), random);
  for (const NodeId node : members.learners)
    if (random.chance(1, 2)) seen.caught_up.push_back(node);
  if (random.chance(1, 2 * calm)) {
    free.insert(free.end(), members.voters.begin(), members.voters.end());
    members.old_voters = take_nodes(free, limits.replicas, random);
  }
  if (!random.chance(1, 10)) seen.leader = members.voters[random.below(members.voters.size())];
  return seen;
}

PictureCase draw_picture(Random& random) {
  PictureCase drawn;
  Limits& limits = drawn.limits;
  if (random.chance(1, 3)) limits.replicas = 2 + random.below(4);
  if (random.chance(1, 3)) limits.arrivals_max = 1 + random.below(3);
  const std::uint64_t calm = std::uint64_t{4} << random.below(5);
  std::vector<NodeId> nodes;
  NodeId id;
  for (std::uint64_t left = limits.replicas + random.below(5); left > 0; --left) {
    id = id + (random.chance(1, 8) ? 2 : 1);
    NodeSeen node{id};
    if (random.chance(1, 2 * calm)) node.silent = limits.silent_after;
    if (random.chance(1, 4 + calm / 2)) node.silent = limits.dead_after;
    drawn.picture.nodes.push_back(node);
    nodes.insert(random.chance(1, 2) ? nodes.begin() : nodes.end(), id);
  }
  for (std::uint64_t i = 0, count = 1 + random.below(8); i < count; ++i) {
    RegionSeen seen = draw_region(nodes, limits, calm, random);
    const std::string begin = std::to_string(i);
    seen.region = {GroupId{1 + i * 5 % 8}, {begin, std::to_string(i + 1)}, Epoch{10 + i}};
    if (random.chance(1, 8)) seen.middle = begin + "m";
    if (random.chance(1, 4)) seen.requests = limits.requests_max + random.below(2);
    seen.asked = {begin + "a", begin + (random.chance(1, 2) ? "a" : "b")};
    drawn.picture.regions.push_back(std::move(seen));
  }
  return drawn;
}

}  // namespace

std::optional<PictureCase> find_misjudged_picture(int count, InstructionsFor instructions_for) {
  const auto fails = [&](const PictureCase& drawn) {
    const auto& [picture, limits] = drawn;
    return placement_fault(picture, limits, instructions_for(picture, limits)).has_value();
  };
  Random random(seed());
  for (int i = 0; i < count; ++i) {
    PictureCase drawn = draw_picture(random);
    if (!fails(drawn)) continue;
    for (auto place = std::ssize(drawn.picture.regions) - 1; place >= 0; --place) {
      PictureCase smaller = drawn;
      smaller.picture.regions.erase(smaller.picture.regions.begin() + place);
      if (!fails(smaller)) continue;
      drawn = std::move(smaller);
      place = std::ssize(drawn.picture.regions);
    }
    return drawn;
  }
  return std::nullopt;
}

std::string story_of(const PictureCase& drawn) {
  const Limits& limits = drawn.limits;
  NoteText text{"a picture has the nodes"};
  for (const NodeSeen& node : drawn.picture.nodes) {
    text.add(" ", node.id);
    if (node.silent >= limits.silent_after)
      text.add(node.silent >= limits.dead_after ? " (dead)" : " (silent)");
  }
  text.add("; limits.replicas is ", limits.replicas, ", and arrivals_max is ", limits.arrivals_max);
  for (const RegionSeen& seen : drawn.picture.regions)
    if (seen.requests > limits.requests_max)
      text.add("; region ", seen.region.group, " is hot, with requests for ", seen.asked);
  return text.words;
}

RequestsCase draw_requests_case(Random& random, std::uint64_t size) {
  static constexpr std::array keys{"", "a", "aa", "ab", "b", "c", "\xff"};
  RequestsCase drawn;
  const std::size_t hot = random.below(keys.size());
  std::array<std::size_t, keys.size()> counts{};
  for (std::uint64_t left = random.below(6 + size * size); left > 0; --left) {
    const std::size_t key = random.chance(1, 2) ? hot : random.below(keys.size());
    drawn.asked.emplace_back(keys[key]);
    ++counts[key];
  }
  for (std::size_t key = 0, before = 0, best = 0; key < keys.size(); before += counts[key++]) {
    const std::size_t smaller = std::min(before, drawn.asked.size() - before);
    if (counts[key] == 0 || smaller <= best || 4 * smaller < drawn.asked.size()) continue;
    best = smaller;
    drawn.cut = keys[key];
  }
  return drawn;
}

std::string RequestsCase::story() const {
  NoteText text{"the requests are for"};
  for (const std::string& key : asked) text.add(" ", key);
  return asked.empty() ? "there are no requests" : text.words;
}

}  // namespace testkit::cluster
