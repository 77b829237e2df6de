// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/placement_cases.hpp>

#include <testkit/channel.hpp>
#include <testkit/cluster/placement_referee.hpp>
#include <testkit/noted_call.hpp>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <utility>

namespace testkit::cluster {
namespace {

using namespace patina::cluster;
using patina::base::Random;

// Removes up to `count` random nodes from `free`, and returns them. Nodes near the front of `free`
// are chosen more often, so that some nodes get more replicas than others.
std::vector<NodeId> take_nodes(std::vector<NodeId>& free, std::size_t count, Random& random) {
  std::vector<NodeId> taken;
  while (taken.size() < count && !free.empty()) {
    taken.push_back(free[random.below(1 + random.below(free.size()))]);
    std::erase(free, taken.back());
  }
  std::sort(taken.begin(), taken.end());
  return taken;
}

// Draws a region. Each irregularity of its membership, such as a learner or a wrong number of
// voters, has a chance of about one in `calm`.
RegionSeen draw_region(const std::vector<NodeId>& nodes, const Limits& limits, std::uint64_t calm,
                       Random& random) {
  RegionSeen seen;
  patina::raft::Configuration& members = seen.members;
  std::vector<NodeId> free = nodes;
  std::size_t voters = limits.replicas;
  if (random.chance(2, calm)) voters = random.chance(1, 8) ? 1 : voters - 1 + random.below(5);
  members.voters = take_nodes(free, std::max<std::size_t>(voters, 1), random);
  if (random.chance(1, calm)) members.learners = take_nodes(free, 1 + random.below(3), random);
  for (const NodeId node : members.learners)
    if (random.chance(1, 2))
      seen.caught_up.insert(random.chance(1, 2) ? seen.caught_up.begin() : seen.caught_up.end(),
                            node);
  if (random.chance(1, 2 * calm)) {
    free = nodes;
    members.old_voters = take_nodes(free, limits.replicas, random);
  }
  const std::vector<NodeId>& leaders =
      members.is_joint() && random.chance(1, 2) ? members.old_voters : members.voters;
  if (!random.chance(1, 10)) seen.leader = leaders[random.below(leaders.size())];
  return seen;
}

Limits draw_limits(Random& random) {
  Limits limits;
  if (random.chance(1, 3)) limits.replicas = 2 + random.below(4);
  if (random.chance(1, 3)) limits.arrivals_max = random.below(4);
  if (random.chance(1, 4)) limits.requests_max = random.chance(1, 2) ? 0 : 1ULL << 32;
  if (random.chance(1, 4)) {
    limits.silent_after = std::chrono::milliseconds(random.chance(1, 2) ? 150 : 400'500);
    limits.dead_after = limits.silent_after + std::chrono::milliseconds(250);
  }
  return limits;
}

// Draws how long a node has been silent. This is often exactly a limit, or 1 ms below it.
std::chrono::milliseconds draw_silence(const Limits& limits, std::uint64_t calm, Random& random) {
  using std::chrono::milliseconds;
  const bool is_late = random.chance(1, 2);
  if (random.chance(1, 4 + calm / 2))
    return limits.dead_after + milliseconds(is_late ? 1LL << 32 : 0);
  if (random.chance(1, 2 * calm))
    return is_late ? limits.dead_after - milliseconds(1) : limits.silent_after;
  return is_late && random.chance(1, 3) ? limits.silent_after - milliseconds(1) : milliseconds(0);
}

// A tiny cluster has one to four nodes, which may be fewer than limits.replicas. It often keeps
// only one replica of each region.
PictureCase draw_picture(Random& random, bool is_tiny) {
  PictureCase drawn{{}, draw_limits(random)};
  if (is_tiny && random.chance(2, 3)) drawn.limits.replicas = 1;
  const Limits& limits = drawn.limits;
  const std::uint64_t calm = std::uint64_t{2} << random.below(7);
  const std::uint64_t gap = random.chance(1, 8) ? 1ULL << 32 : 2;
  std::vector<NodeId> nodes;
  NodeId id;
  const std::uint64_t size = is_tiny ? 1 + random.below(4) : limits.replicas + random.below(6);
  for (std::uint64_t left = size; left > 0; --left) {
    id = id + (random.chance(1, 6) ? gap : 1);
    drawn.picture.nodes.push_back({id, draw_silence(limits, calm, random)});
    nodes.insert(random.chance(1, 2) ? nodes.begin() : nodes.end(), id);
  }
  for (std::uint64_t i = 0, count = random.below(random.chance(1, 16) ? 41 : 9); i < count; ++i) {
    RegionSeen seen = draw_region(nodes, limits, calm, random);
    // Scramble the order, so that the regions are sorted neither by group nor by key.
    const std::string begin = std::to_string(10 + (3 + i * 7) % 41);
    seen.region = {GroupId{1 + i * 17 % 41}, {begin, begin + "~"}, Epoch{10 + i}};
    if (random.chance(1, 8)) seen.middle = begin + "m";
    if (random.chance(1, 4)) seen.requests = limits.requests_max + random.below(2);
    for (std::uint64_t left = random.below(7); left > 0; --left)
      seen.asked.push_back(begin + "aabc"[random.below(4)]);
    drawn.picture.regions.push_back(std::move(seen));
  }
  return drawn;
}

// Adds `node` to the sorted list if it is missing, and removes it otherwise.
void toggle_node(std::vector<NodeId>& nodes, NodeId node) {
  if (std::erase(nodes, node) == 0)
    nodes.insert(std::lower_bound(nodes.begin(), nodes.end(), node), node);
}

// Makes the instruction stale: changes the region's epoch or its members in one random way.
void outdate(MembersCase& drawn, NodeId stranger, Random& random) {
  patina::raft::Configuration& members = drawn.members;
  const std::uint64_t way = random.below(7);
  if (way == 0) drawn.epoch = random.chance(1, 2) ? drawn.epoch + 1 : drawn.epoch - 1;
  if (way == 1) drawn.epoch = drawn.epoch + (1ULL << 32);
  if (way == 2) toggle_node(members.voters, stranger);
  if (way == 3) toggle_node(members.old_voters, members.voters.front());
  if (way == 4) toggle_node(members.learners, stranger);
  if (way < 5) return;
  // A node changes its role, or another node takes its place.
  const bool is_learner = !members.learners.empty() && random.chance(1, 2);
  std::vector<NodeId>& list = is_learner ? members.learners : members.voters;
  const NodeId node = list[random.below(list.size())];
  toggle_node(list, node);
  if (way == 5 && is_learner)
    toggle_node(members.voters, node);
  else
    toggle_node(list, stranger);
}

}  // namespace

std::optional<PictureCase> find_misjudged_picture(int count, InstructionsFor instructions_for) {
  const auto fails = [&](const PictureCase& drawn) {
    const auto& [picture, limits] = drawn;
    return placement_fault(picture, limits, instructions_for(picture, limits)).has_value();
  };
  Random random(seed());
  for (int i = 0; i < count; ++i) {
    PictureCase drawn = draw_picture(random, i >= count - count / 7);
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
  if (limits.silent_after != Limits().silent_after)
    text.add("; silent_after is ", limits.silent_after.count(), " ms, and dead_after ",
             limits.dead_after.count(), " ms");
  if (limits.requests_max != Limits().requests_max)
    text.add("; requests_max is ", limits.requests_max);
  for (const RegionSeen& seen : drawn.picture.regions)
    if (seen.requests > limits.requests_max)
      text.add("; region ", seen.region.group, " is hot, with requests for ", seen.asked);
  return text.words;
}

RequestsCase draw_requests_case(Random& random, std::uint64_t size) {
  using namespace std::string_literals;
  static const std::array keys{""s, "a"s, "a\0"s, "aa"s, "ab"s, "b"s, "B"s, "10"s, "9"s, "\xff"s};
  RequestsCase drawn;
  const bool is_large = size == 7 && random.chance(1, 8);
  const std::string prefix(size >= 5 && random.chance(1, 4) ? 40 : 0, 'k');
  const std::size_t hot = random.below(keys.size());
  const std::uint64_t heat = random.below(8);
  for (std::uint64_t left = random.below(is_large ? 1500 : 6 + size * size); left > 0; --left) {
    const bool is_hot = random.chance(heat, 8);
    drawn.asked.push_back(prefix + keys[is_hot ? hot : random.below(keys.size())]);
    if (is_large && !is_hot) drawn.asked.back() += std::to_string(random.below(100));
  }
  if (random.chance(1, 8)) std::sort(drawn.asked.begin(), drawn.asked.end());
  drawn.cut = best_cut(drawn.asked);
  return drawn;
}

std::string RequestsCase::story() const {
  constexpr std::size_t shown_max = 60;
  NoteText text{"the requests are for"};
  for (std::size_t i = 0; i < std::min(asked.size(), shown_max); ++i) text.add(" ", asked[i]);
  if (asked.size() > shown_max) text.add(", and ", asked.size() - shown_max, " more keys");
  return asked.empty() ? "there are no requests" : text.words;
}

MembersCase draw_members_case(Random& random, std::uint64_t size) {
  using Kind = Instruction::Kind;
  std::vector<NodeId> free;
  for (std::uint64_t i = 1; i <= 6 + size; ++i)
    free.emplace_back(size == 7 ? 1 + i / 2 + (i % 2 << 32) : i);
  MembersCase drawn;
  patina::raft::Configuration& members = drawn.members;
  const NodeId node = free[random.below(free.size())];
  std::erase(free, node);
  const NodeId stranger = take_nodes(free, 1, random).front();
  members.voters = take_nodes(free, 1 + random.below(3 + size / 2), random);
  if (random.chance(1, 4)) members.old_voters = {members.voters.back()};
  members.learners = take_nodes(free, random.below(4), random);
  const auto kind = static_cast<Kind>(random.below(5));
  drawn.after = members;
  if (kind == Kind::promote || (kind == Kind::remove && random.chance(1, 2)))
    toggle_node(members.learners, node);
  else if (kind != Kind::add_learner)
    toggle_node(members.voters, node);
  if (kind == Kind::add_learner) toggle_node(drawn.after->learners, node);
  if (kind != Kind::add_learner && kind != Kind::remove) toggle_node(drawn.after->voters, node);
  drawn.epoch = Epoch{2 + random.below(5)};
  drawn.given = {kind, GroupId{7}, drawn.epoch, members, node, ""};
  if (kind == Kind::split) drawn.given.node = patina::raft::no_node, drawn.given.at = "m";
  if (random.chance(1, 2)) return drawn;
  outdate(drawn, stranger, random);
  drawn.after.reset();
  return drawn;
}

std::string MembersCase::story() const {
  return after ? "the region still has the epoch and the members that the instruction names"
               : "the region's epoch or members are not those that the instruction names";
}

}  // namespace testkit::cluster
