// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5h: the small decisions, and one region at a time.
#include <patina/cluster/placement.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/check_answers.hpp>
#include <testkit/cluster/noted_placement.hpp>
#include <testkit/cluster/placement_cases.hpp>
#include <testkit/cluster/scene.hpp>
#include <testkit/rule.hpp>

#include <optional>
#include <string>
#include <vector>

using namespace patina::cluster;
using namespace std::chrono_literals;
using testkit::step;
using testkit::cluster::Members;
using testkit::cluster::nodes_of;
using testkit::cluster::Scene;
using testkit::cluster::text_of;

namespace {

using testkit::noted_placement::halving_key;
using testkit::noted_placement::health_of;
using testkit::noted_placement::members_after;

using Kind = Instruction::Kind;

const Members three = {nodes_of({1, 2, 4}), {}, {}};

Instruction given(Kind kind, std::uint64_t node, const Members& members) {
  return {kind, GroupId{7}, Epoch{5}, members, NodeId{node}, {}};
}

// What the members are afterwards.
std::string after(Kind kind, std::uint64_t node, const Members& members) {
  const auto next = members_after(given(kind, node, members), Epoch{5}, members);
  return next ? text_of(*next) : "refused";
}

std::vector<std::string> keys(const std::string& letters) {
  std::vector<std::string> all;
  for (const char letter : letters) all.emplace_back(1, letter);
  return all;
}

TEST_CASE("5h.01 A node that says nothing is silent at first, and dead only much later",
          "[5h.01]") {
  step("a node is silent after 2 s, and dead after 300 s");
  const Limits limits;
  CHECK(health_of({NodeId{1}, 0ms}, limits) == Health::well);
  CHECK(health_of({NodeId{1}, 1999ms}, limits) == Health::well);
  CHECK(health_of({NodeId{1}, 2s}, limits) == Health::silent);
  CHECK(health_of({NodeId{1}, 299s}, limits) == Health::silent);
  CHECK(health_of({NodeId{1}, 300s}, limits) == Health::dead);
}

TEST_CASE("5h.02 A region changes one member at a time, and its lists stay in order", "[5h.02]") {
  step("a region has voters 1, 2 and 4");
  CHECK(after(Kind::add_learner, 3, three) == "voters 1 2 4, learners 3");
  CHECK(after(Kind::remove, 2, three) == "voters 1 4");
  CHECK(after(Kind::lead, 2, three) == "voters 1 2 4");
  CHECK(after(Kind::split, 0, three) == "voters 1 2 4");
  step("it has learners 3 and 5, too");
  const Members five = {three.voters, {}, nodes_of({3, 5})};
  CHECK(after(Kind::promote, 3, five) == "voters 1 2 3 4, learners 5");
  CHECK(after(Kind::add_learner, 3, {three.voters, {}, nodes_of({5})}) == text_of(five));
  CHECK(after(Kind::remove, 5, five) == "voters 1 2 4, learners 3");
}

TEST_CASE("5h.03 A region ignores an instruction that was given for another epoch or other members",
          "[5h.03]") {
  step("the instruction was given for epoch 5 and the voters 1, 2 and 4");
  const Instruction remove = given(Kind::remove, 2, three);
  CHECK(members_after(remove, Epoch{5}, three).has_value());
  step("the region has split since");
  CHECK_FALSE(members_after(remove, Epoch{6}, three));
  step("another replica has gone since: without this one too, there would be one left");
  CHECK_FALSE(members_after(remove, Epoch{5}, {nodes_of({1, 2}), {}, {}}));
  step("instructions that change no member are not for another state either");
  CHECK_FALSE(members_after(given(Kind::lead, 2, three), Epoch{6}, three));
}

TEST_CASE(
    "5h.04 A hot region is cut where half of its requests are on each side, if that is possible",
    "[5h.04]") {
  step("six of eight requests are for keys from x on");
  CHECK(halving_key(keys("yaxzxxbz")) == "y");
  step("the order of the requests says nothing");
  CHECK(halving_key(keys("zzyxxxba")) == "y");
  CHECK(halving_key(keys("dcba")) == "c");
  step("no cut divides requests for the same key");
  CHECK_FALSE(halving_key(keys("kkkkkkkk")));
  CHECK_FALSE(halving_key({}));
  step("one of eight requests is for another key");
  CHECK_FALSE(halving_key(keys("kkkkakkk")));
  step("two of eight are a quarter, which is enough");
  CHECK(halving_key(keys("kkbkakkk")) == "k");
}

TEST_CASE("5h.05 A region with a dead replica first gets a learner, on the emptiest node",
          "[5h.05]") {
  Scene scene(5);
  scene.region(1, {1, 2, 3});
  scene.region(2, {1, 2, 4});
  step("node 3 has been silent for 400 s; node 4 has a replica, and node 5 has none");
  scene.silence(3, 400s);
  scene.expect("region 1: learner on 5");
}

TEST_CASE("5h.06 A learner becomes a voter when it has caught up, and only then the dead one goes",
          "[5h.06]") {
  Scene scene(4);
  RegionSeen& region = scene.region(1, {1, 2, 3}, {4});
  scene.silence(3, 400s);
  step("the learner on node 4 copies the region: there are four replicas, and one is dead");
  scene.expect("nothing");
  step("it has caught up");
  region.caught_up = nodes_of({4});
  scene.expect("region 1: promote 4");
  step("it is a voter");
  region.members = {nodes_of({1, 2, 3, 4}), {}, {}};
  scene.expect("region 1: remove 3");
}

TEST_CASE("5h.07 A silent node keeps its replicas, and gets nothing new", "[5h.07]") {
  Scene scene(5);
  scene.region(1, {1, 2, 3});
  step("node 3 has been silent for 100 s");
  scene.silence(3, 100s);
  scene.expect("nothing");
  testkit::step_about("placement.choice", "node 2 is dead, and the empty node 4 is silent");
  scene.silence(2, 400s);
  scene.silence(3, 0s);
  scene.silence(4, 100s);
  scene.expect("region 1: learner on 5");
}

TEST_CASE("5h.17 The limits say when a node is silent and when it is dead", "[5h.17]") {
  Limits limits;
  limits.silent_after = 10s;
  limits.dead_after = 20s;
  step("with these limits a node is silent after 10 s, and dead after 20 s");
  CHECK(health_of({NodeId{1}, 9s}, limits) == Health::well);
  CHECK(health_of({NodeId{1}, 10s}, limits) == Health::silent);
  CHECK(health_of({NodeId{1}, 20s}, limits) == Health::dead);
  step("the limits are 150 ms and 400 ms, and the last node has been silent for 50 days");
  limits.silent_after = 150ms;
  limits.dead_after = 400ms;
  CHECK(health_of({NodeId{1}, 149ms}, limits) == Health::well);
  CHECK(health_of({NodeId{1}, 399ms}, limits) == Health::silent);
  CHECK(health_of({NodeId{1}, 4'294'967'296ms}, limits) == Health::dead);
}

TEST_CASE("5h.18 An instruction is refused if the epoch or any list of members differs",
          "[5h.18]") {
  const Instruction split = given(Kind::split, 0, three);
  step("the instruction is for epoch 5, and the region is only in epoch 4");
  CHECK_FALSE(members_after(split, Epoch{4}, three).has_value());
  step("the voters are the same, but the region has got a learner since");
  CHECK_FALSE(members_after(split, Epoch{5}, {three.voters, {}, nodes_of({3})}).has_value());
  step("the voters are the same, but the region has old voters too");
  CHECK_FALSE(members_after(split, Epoch{5}, {three.voters, nodes_of({1, 2}), {}}).has_value());
  step("there are as many voters as before, but other ones");
  CHECK_FALSE(members_after(split, Epoch{5}, {nodes_of({1, 2, 3}), {}, {}}).has_value());
  using testkit::cluster::MembersCase;
  testkit::cluster::check_answers(
      2000, testkit::cluster::draw_members_case, &MembersCase::after,
      [](const MembersCase& each) { return members_after(each.given, each.epoch, each.members); });
}

TEST_CASE("5h.19 Of equal cuts the lowest counts, and less than a quarter is no cut", "[5h.19]") {
  step("cuts at b and at c both leave one request on the smaller side");
  CHECK(halving_key(keys("cab")) == "b");
  step("two of nine requests are less than a quarter");
  CHECK(halving_key(keys("aakkkkkkk")) == std::optional<std::string>());
  step("the smaller side is behind the cut, and has one of five requests");
  CHECK(halving_key(keys("aaaaz")) == std::optional<std::string>());
  step("two requests are enough for a cut, and one is not");
  CHECK(halving_key(keys("za")) == "z");
  CHECK(halving_key(keys("a")) == std::optional<std::string>());
  using testkit::cluster::RequestsCase;
  testkit::cluster::check_answers(
      2000, testkit::cluster::draw_requests_case, &RequestsCase::cut,
      [](const RequestsCase& drawn) { return halving_key(drawn.asked); });
}

}  // namespace
