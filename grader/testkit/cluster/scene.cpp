// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/scene.hpp>

#include <testkit/check.hpp>
#include <testkit/cluster/scene_words.hpp>

namespace testkit::cluster {

std::vector<NodeId> nodes_of(const std::vector<std::uint64_t>& numbers) {
  std::vector<NodeId> nodes;
  for (const std::uint64_t each : numbers) nodes.emplace_back(each);
  return nodes;
}

std::string text_of(const Members& members) {
  std::string text = "voters";
  for (const NodeId node : members.voters) text += " " + to_string(node);
  if (!members.learners.empty()) text += ", learners";
  for (const NodeId node : members.learners) text += " " + to_string(node);
  return text;
}

std::string text_of(const Instruction& given) {
  static constexpr const char* kinds[] = {"learner on ", "promote ", "remove ", "lead from ",
                                          "split at "};
  const bool is_split = given.kind == Instruction::Kind::split;
  return "region " + to_string(given.group) + ": " + kinds[static_cast<int>(given.kind)] +
         (is_split ? given.at : to_string(given.node));
}

Scene::Scene(std::uint64_t nodes) {
  for (std::uint64_t id = 1; id <= nodes; ++id) picture.nodes.push_back({NodeId{id}});
}

void Scene::silence(std::uint64_t node, std::chrono::milliseconds silent) {
  picture.nodes[node - 1].silent = silent;
}

void Scene::wake() {
  for (auto& node : picture.nodes)
    if (health_of(node, limits) == patina::cluster::Health::silent) node.silent = {};
}

RegionSeen& Scene::region(std::uint64_t leader, const std::vector<std::uint64_t>& voters,
                          const std::vector<std::uint64_t>& learners) {
  const std::size_t number = picture.regions.size() + 1;
  RegionSeen& seen = picture.regions.emplace_back();
  seen.region.group = patina::cluster::GroupId{number};
  seen.region.keys = {std::to_string(number), std::to_string(number) + "~"};
  seen.leader = NodeId{leader};
  seen.members = {nodes_of(voters), {}, nodes_of(learners)};
  return seen;
}

std::vector<Instruction> Scene::instructions() const {
  note_picture(picture);
  std::vector<Instruction> given = instructions_for(picture, limits);
  std::sort(given.begin(), given.end(),
            [](const auto& left, const auto& right) { return left.group < right.group; });
  return given;
}

std::string Scene::said() const {
  std::string text;
  for (const Instruction& each : instructions()) text += (text.empty() ? "" : "; ") + text_of(each);
  if (text.empty()) text = "nothing";
  NoteText call;
  call.add("instructions_for(picture, {replicas ", limits.replicas, ", arrivals_max ",
           limits.arrivals_max, ", requests_max ", limits.requests_max, "})");
  note_event(call_and_result(call, NoteText{text}));
  return text;
}

// Returns true iff only a balancing rule (rule 5 or rule 6) can have produced the instruction.
bool Scene::is_for_balance(const Instruction& given) const {
  const Members& members = given.members;
  if (members.is_joint() || !members.learners.empty() || members.voters.size() != limits.replicas)
    return false;
  const bool are_all_well = std::all_of(picture.nodes.begin(), picture.nodes.end(),
                                        [](const auto& node) { return node.silent.count() == 0; });
  return given.kind == Instruction::Kind::lead ||
         (given.kind == Instruction::Kind::add_learner && are_all_well);
}

void Scene::expect(const std::string& expected, std::source_location where) const {
  // `rest` lists the instructions, leaving out any balancing instruction (a leader transfer or a
  // replica move) that is not in `expected`.
  std::string rest;
  for (const Instruction& each : instructions())
    if (!is_for_balance(each) || expected.find(text_of(each)) != std::string::npos)
      rest += (rest.empty() ? "" : "; ") + text_of(each);
  const std::string actual = said();
  const std::string sentence =
      "the instructions are \"" + expected + "\"; actual: \"" + actual + "\"";
  if ((rest.empty() ? "nothing" : rest) == expected)
    check(actual == expected, "placement.balance", sentence, where);
  else
    check(false, sentence, where);
}

std::size_t Scene::carry_out() {
  const std::vector<Instruction> given = instructions();
  std::size_t changes = given.size();
  for (RegionSeen& region : picture.regions) {
    if (region.caught_up != region.members.learners) ++changes;
    region.caught_up = region.members.learners;
  }
  for (const Instruction& each : given) carry_out(each);
  return changes;
}

bool Scene::rest(int times_max) {
  for (int i = 0; i < times_max; ++i)
    if (carry_out() == 0) return true;
  return false;
}

std::size_t Scene::led_by(NodeId node) const {
  return count([node](const RegionSeen& each) { return each.leader == node; });
}

std::size_t Scene::replicas_on(NodeId node) const {
  return count([node](const RegionSeen& each) { return each.members.has(node); });
}

void Scene::carry_out(const Instruction& given) {
  if (keeps_notes()) note_event("the cluster carries out " + text_of(given));
  const auto found =
      std::find_if(picture.regions.begin(), picture.regions.end(),
                   [&given](const RegionSeen& each) { return each.region.group == given.group; });
  const auto next = members_after(given, found->region.epoch, found->members);
  if (!next) return;
  found->members = *next;
  if (given.kind == Instruction::Kind::lead) found->leader = given.node;
  if (given.kind == Instruction::Kind::split) split(*found, given.at);
}

void Scene::split(RegionSeen& region, const std::string& at) {
  const patina::cluster::GroupId next{picture.regions.size() + 1};
  auto halves = divide(region.region, at, next);
  if (!halves) return;
  RegionSeen right = region;
  region.region = std::move(halves->left);
  right.region = std::move(halves->right);
  for (RegionSeen* const half : {&region, &right}) {
    const std::size_t all = half->asked.size();
    std::erase_if(half->asked,
                  [half](const std::string& key) { return !half->region.keys.has(key); });
    if (all > 0) half->requests = half->requests * half->asked.size() / all;
    half->middle.reset();
  }
  picture.regions.push_back(std::move(right));
}

Scene draw_scene(patina::base::Random& random) {
  const std::uint64_t nodes = random.between(4, 7);
  Scene scene(nodes);
  const std::uint64_t dead = random.below(nodes + 1), silent = random.below(nodes + 1);
  using std::chrono::seconds;
  if (silent > 0) scene.silence(silent, seconds(10));
  if (dead > 0) scene.silence(dead, seconds(1000));
  for (std::uint64_t i = random.between(1, 20); i > 0; --i) {
    std::vector<std::uint64_t> voters;
    while (voters.size() < 3) {
      const std::uint64_t node = 1 + random.below(random.chance(1, 2) ? 3 : nodes);
      if (std::count(voters.begin(), voters.end(), node) == 0) voters.push_back(node);
    }
    std::uint64_t leader = voters.front();
    for (const std::uint64_t node : voters)
      if (node != dead && node != silent) leader = node;
    std::sort(voters.begin(), voters.end());
    scene.region(leader, voters);
  }
  return scene;
}

}  // namespace testkit::cluster
