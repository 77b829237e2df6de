// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3a: how long a node waits.
#include <testkit/catch.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/solo.hpp>
#include <testkit/raft/stepping_down.hpp>
#include <testkit/rule.hpp>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <vector>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::features_up_to;

namespace {

// Nobody answers: how many ticks pass from one election to the next, `times` times.
std::vector<std::uint64_t> waits_of(Solo& node, int times) {
  std::vector<std::uint64_t> waits;
  node.become_candidate();
  while (std::ssize(waits) < times) {
    const Term before = node.term();
    std::uint64_t ticks = 0;
    for (; node.term() == before && ticks < 1000; ++ticks) node.tick();
    waits.push_back(ticks);
    node.sent();
    // If the timer did not fire, the remaining waits would end the same way, so they are not run.
    if (node.term() == before) waits.resize(static_cast<std::size_t>(times), ticks);
  }
  return waits;
}

// A leader speaks and is never heard again: how long a follower waits, `times` times.
std::vector<std::uint64_t> waits_of_follower(Solo& node, int times) {
  std::vector<std::uint64_t> waits;
  for (int i = 0; i < times; ++i) {
    node.become_follower_of(2, node.term().value() + 1);
    waits.push_back(node.tick_until(Role::candidate));
    node.sent();
  }
  return waits;
}

Config config_of(std::uint64_t id, std::uint64_t count, std::uint64_t seed) {
  Config config;
  config.id = NodeId{id};
  config.configuration = voters_up_to(count);
  config.features = features_up_to('a');
  config.seed = seed;
  return config;
}

// Node 1 of five, whose waits all take ten ticks.
Solo punctual(const Restored& restored = {}) {
  Config config = config_of(1, 5, 1);
  config.election_ticks_min = config.election_ticks_max = 10;
  return {config, restored};
}

std::uint64_t ticks_to_next_election(Solo& node) {
  const Term before = node.term();
  std::uint64_t ticks = 0;
  for (; node.term() == before && ticks < 100; ++ticks) node.tick();
  return ticks;
}

// Lets many nodes wait for 15 of their 10 to 19 ticks. Those that are still waiting get the
// messages `restart`. Returns the shortest wait that follows: above 15, if no length is drawn anew.
std::uint64_t shortest_wait_after(const std::function<void(Solo&)>& begin,
                                  const std::vector<Message>& restart) {
  std::uint64_t shortest = 19;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    Solo node(config_of(1, 3, seed));
    begin(node);
    node.tick(15);
    if (node.term() != Term{1}) continue;
    for (const Message& each : restart) node.receive(each);
    shortest = std::min(shortest, ticks_to_next_election(node));
  }
  return shortest;
}

}  // namespace

TEST_CASE("3a.07 Each wait of a follower is drawn anew between two bounds (paper, 5.2)",
          "[3a.07]") {
  step("a follower loses its leader four hundred times");
  Solo node(1, 3, features_up_to('a'));
  const std::vector<std::uint64_t> waits = waits_of_follower(node, 400);
  step("each wait is from ten to nineteen ticks, and each of these occurs");
  CHECK(*std::min_element(waits.begin(), waits.end()) == 10);
  CHECK(*std::max_element(waits.begin(), waits.end()) == 19);
  CHECK(std::set<std::uint64_t>(waits.begin(), waits.end()).size() == 10);
}

TEST_CASE("3a.08 Each wait of a candidate is drawn anew between two bounds (paper, 5.2)",
          "[3a.08]") {
  step("a candidate fails to be elected four hundred times");
  Solo node(1, 3, features_up_to('a'));
  const std::vector<std::uint64_t> waits = waits_of(node, 400);
  step("each wait is from ten to nineteen ticks, and each of these occurs");
  CHECK(*std::min_element(waits.begin(), waits.end()) == 10);
  CHECK(*std::max_element(waits.begin(), waits.end()) == 19);
  CHECK(std::set<std::uint64_t>(waits.begin(), waits.end()).size() == 10);
}

TEST_CASE("3a.09 Nodes of one cluster seldom wait equally long (paper, 5.2)", "[3a.09]") {
  step("five nodes with one seed lose their leader two hundred times");
  std::vector<std::vector<std::uint64_t>> waits;
  for (std::uint64_t id = 1; id <= 5; ++id) {
    Solo node(config_of(id, 7, 11));
    waits.push_back(waits_of(node, 200));
  }
  step("in at least three of five cases, one node stands for election before all others");
  int alone = 0;
  for (std::size_t i = 0; i < 200; ++i) {
    std::vector<std::uint64_t> round;
    for (const auto& of_node : waits) round.push_back(of_node[i]);
    std::sort(round.begin(), round.end());
    if (round[0] < round[1]) ++alone;
  }
  CHECK(alone > 120);
}

TEST_CASE("3a.10 The seed decides all waits, so that a run can be repeated", "[3a.10]") {
  step("compare the waits of two nodes with the same options and seed");
  Solo first(config_of(1, 3, 7));
  Solo second(config_of(1, 3, 7));
  CHECK(waits_of(first, 50) == waits_of(second, 50));
  step("compare them with the waits of a node with another seed");
  Solo other(config_of(1, 3, 8));
  Solo again(config_of(1, 3, 7));
  CHECK(waits_of(other, 50) != waits_of(again, 50));
}

TEST_CASE(
    "3a.56 Waits lie between the configured bounds, and all lengths are equally likely (paper, "
    "5.2)",
    "[3a.56]") {
  step("with election_ticks_min 24 and election_ticks_max 27, a candidate waits 400 times");
  Config config = config_of(1, 2, 3);
  config.election_ticks_min = 24;
  config.election_ticks_max = 27;
  Solo node(config);
  const std::vector<std::uint64_t> waits = waits_of(node, 400);
  REQUIRE(*std::min_element(waits.begin(), waits.end()) == 24);
  REQUIRE(*std::max_element(waits.begin(), waits.end()) == 27);
  for (std::uint64_t ticks = 24; ticks <= 27; ++ticks) {
    step("about 100 of the waits take " + std::to_string(ticks) + " ticks");
    CHECK(std::count(waits.begin(), waits.end(), ticks) >= 60);
    CHECK(std::count(waits.begin(), waits.end(), ticks) <= 140);
  }
}

TEST_CASE(
    "3a.57 A wait goes on after a refused request, a stale request and a newer term (paper, Figure "
    "2)",
    "[3a.57]") {
  Restored voted;
  voted.hard_state = {Term{4}, NodeId{2}, Index{0}};
  for (const Message& message :
       {vote_request(3, 4), vote_request(2, 3), no_vote(3, 6), vote(3, 4)}) {
    step("a follower of term 4 that voted for node 2 has waited 6 of 10 ticks, and gets: " +
         describe(message));
    Solo node = punctual(voted);
    node.tick(6);
    node.receive(message);
    CHECK(ticks_to_next_election(node) == 4);
  }
}

TEST_CASE("3a.58 A candidate's wait goes on, whatever answers it gets (paper, 5.2)", "[3a.58]") {
  const std::vector<std::vector<Message>> stories = {
      {vote(2, 1)}, {no_vote(2, 1), no_vote(3, 1), no_vote(4, 1)}, {no_vote(2, 5)}};
  for (const std::vector<Message>& answers : stories) {
    step(
        "a candidate of term 1 among five has waited 6 of 10 ticks, and gets answers up to this "
        "one: " +
        describe(answers.back()));
    Solo node = punctual();
    node.become_candidate();
    node.tick(6);
    for (const Message& each : answers) node.receive(each);
    CHECK(ticks_to_next_election(node) == 4);
  }
}

TEST_CASE(
    "3a.59 A repeated vote, a leader's snapshot and the loss of leadership each begin a whole new "
    "wait",
    "[3a.59]") {
  Restored voted;
  voted.hard_state = {Term{4}, NodeId{2}, Index{0}};
  for (const Message& message :
       {vote_request(2, 4), install(3, 4, snapshot({1, 1}, voters_up_to(5), "s"))}) {
    step("a follower of term 4 that voted for node 2 has waited 6 of 10 ticks, and gets: " +
         describe(message));
    Solo node = punctual(voted);
    node.tick(6);
    node.receive(message);
    CHECK(ticks_to_next_election(node) == 10);
  }
  step("a candidate wins after 6 of 10 ticks, and is deposed by an answer of a newer term");
  Solo node = punctual();
  node.become_candidate();
  node.tick(6);
  for (const std::uint64_t voter : {2, 3}) node.receive(vote(voter, 1));
  REQUIRE(node.role() == Role::leader);
  node.receive(no_vote(4, 2));
  CHECK(ticks_to_next_election(node) == 10);
  step("another candidate wins after 6 of 10 ticks, and gets become_follower() in its own term");
  CHECK(wait_after_stepping_down(node.config(), 6) == 10);
  for (const Message& again : {append(2, 1), vote_request(2, 1)}) {
    step_about("raft.follower-waits",
               "after a long wait, this message comes again and begins a wait of a new length: " +
                   describe(again));
    CHECK(shortest_wait_after([&](Solo& each) { each.receive(again); }, {again}) <= 15);
  }
  step_about("raft.waits-differ", "a candidate wins after a long wait, and is then deposed");
  const auto stand = [](Solo& each) { each.become_candidate(); };
  CHECK(shortest_wait_after(stand, {vote(2, 1), no_vote(3, 2)}) <= 15);
}
