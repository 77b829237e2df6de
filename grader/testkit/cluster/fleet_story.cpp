// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/fleet_story.hpp>

#include <testkit/check.hpp>
#include <testkit/cluster/scene_words.hpp>

namespace testkit::cluster {

patina::cluster::Limits fleet_limits() {
  patina::cluster::Limits limits;
  limits.dead_after = std::chrono::seconds(30);
  return limits;
}

FleetStory::FleetStory(std::uint64_t nodes, const patina::cluster::Limits& limits)
    : fleet(nodes, limits, testkit::seed()),
      random_(patina::base::Random::stream(testkit::seed(), "client")) {
  fleet.pass(std::chrono::seconds(5));
}

void FleetStory::split(const std::vector<std::string>& keys) {
  for (const std::string& key : keys) {
    note_parts("a split is asked for at ", key);
    fleet.split(key);
    fleet.pass(std::chrono::seconds(3));
  }
}

void FleetStory::write_for(Time time) {
  for (; time > Time(0); time -= patina::cluster::Fleet::tick) {
    const std::string key(1, static_cast<char>('a' + random_.below(12)));
    ++writes_;
    fleet.put(key + std::to_string(writes_), std::to_string(writes_));
    fleet.pass(patina::cluster::Fleet::tick);
  }
}

int FleetStory::copies() const {
  const auto found = fleet.followed().find(Instruction::Kind::add_learner);
  return found == fleet.followed().end() ? 0 : found->second;
}

std::string FleetStory::lost_write() {
  fleet.pass(std::chrono::seconds(30));
  if (fleet.acknowledged().size() * 2 < writes_) return "most writes were not acknowledged";
  for (const auto& [key, value] : fleet.acknowledged())
    if (fleet.get(key) != value) return "the acknowledged write of " + key + " is lost";
  return "";
}

std::string FleetStory::complaint() {
  if (std::string lost = lost_write(); !lost.empty()) return lost;
  std::map<NodeId, std::size_t> leads;
  const patina::cluster::Picture picture = fleet.picture();
  note_picture(picture);
  for (const auto& node : picture.nodes)
    if (node.silent == Time(0)) leads[node.id] = 0;
  for (const RegionSeen& region : picture.regions) {
    if (region.members.voters.size() != 3 || !region.members.learners.empty())
      return "region " + to_string(region.region.group) + " has " + text_of(region.members);
    ++leads[region.leader];
  }
  const auto less = [](const auto& left, const auto& right) { return left.second < right.second; };
  const auto [fewest, most] = std::minmax_element(leads.begin(), leads.end(), less);
  if (most->second > fewest->second + 1)
    return "node " + to_string(most->first) + " leads " + std::to_string(most->second) +
           " regions, and node " + to_string(fewest->first) + " only " +
           std::to_string(fewest->second);
  return "";
}

void FleetStory::expect_no_complaint(std::source_location where) {
  const std::string found = complaint();
  if (found.starts_with("node "))
    check(false, "placement.balance", "the leaders are spread evenly, but " + found, where);
  else
    check(found.empty(), "placement.replicas",
          "each region has three voters and all its writes, but " + found, where);
}

}  // namespace testkit::cluster
