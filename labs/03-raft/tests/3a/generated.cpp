// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3a: random sequences of inputs to one node, with any members, time-outs, terms and ids.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/solo.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

using namespace testkit;
using namespace testkit::raft;

struct ElectionModel {
  Config config{.id = NodeId{1}, .configuration = voters({1}), .features = {}};
  Configuration& members = config.configuration;
  Solo node{config};
  Glance known;
  std::map<NodeId, bool> answers;
  std::uint64_t stride, waited = 0;  // ids a stride apart are equal in a narrow integer

  explicit ElectionModel(Dice& dice) : stride(std::uint64_t{1} << 8 * dice.below(6)) {
    const bool is_joint = dice.one_in(3);
    for (std::size_t i = 1, count = dice.size(40); i <= count; ++i) {
      (dice.one_in(6) ? members.learners : members.voters).push_back(NodeId{1 + i * stride});
      if (is_joint && dice.one_in(2)) members.old_voters.push_back(NodeId{1 + i * stride});
    }
    config.election_ticks_min = 2 + dice.size(600);
    config.election_ticks_max = config.election_ticks_min + dice.size(3);
    config.heartbeat_ticks = 1 + dice.below(config.election_ticks_min - 1);
    step("node 1 of " + std::string(members.encode().view()));
    step(numbered("its term, and its last entry's index and term, are ", stride));
    node = Solo(config, {{Term{stride}, {}, {}}, snapshot({stride, stride}, members, ""), {}});
    known = node.glance();
  }
  void become(Role role, NodeId leader) {
    if (known.role == Role::leader || role == Role::candidate || leader != NodeId{}) waited = 0;
    known.role = role;
    known.leader = leader;
  }
  void count(NodeId from, bool is_granted) {
    answers.emplace(from, is_granted);
    if (members.agrees([&](NodeId id) { return answers.contains(id) && answers[id]; }))
      become(Role::leader, config.id);
    const auto may_grant = [&](NodeId id) { return !answers.contains(id) || answers[id]; };
    if (!members.agrees(may_grant) && node.role() == Role::follower) become(Role::follower, {});
  }
  void wait(Dice& dice) {
    const std::size_t ticks = dice.below(config.election_ticks_max + 1);
    step_about("raft.waits", numbered("tick until it stands, at most ", ticks) + " times");
    for (std::size_t i = 0; i < ticks && node.term() == known.term; ++i) {
      node->tick();
      const bool is_due = ++waited % config.heartbeat_ticks == 0 && !node.status().peers.empty();
      if (known.role != Role::leader) continue;
      check(node->has_ready() == is_due, "raft.heartbeat", "it sends every heartbeat_ticks");
      if (is_due) return node.pump();
    }
    if (known.role == Role::leader) return;
    if (node.term() == known.term) return check(waited < config.election_ticks_max, "it stands");
    REQUIRE(std::clamp(waited, config.election_ticks_min, config.election_ticks_max) == waited);
    std::multiset<NodeId> asked = {config.id};
    node.pump();
    for (const Message& it : node.sent(MessageType::request_vote))
      if (LastEntry{it.log_index, it.log_term} == known.last) asked.insert(it.to);
    for (const NodeId id : members.everyone()) REQUIRE(asked.count(id) == members.is_voter(id));
    ++known.term;
    become(Role::candidate, {});
    answers.clear();
    count(known.vote = config.id, true);
  }
  void hear(Dice& dice) {
    const auto near = [&](std::uint64_t it) {
      return std::array{it / 2, it - 1, it, it, it + 1, it + stride}[dice.below(6)];
    };
    const std::uint64_t from = 1 + stride * (1 + dice.size(41)), term = near(known.term.value());
    const At last{near(stride), near(stride)};
    const bool asks = dice.one_in(2) || (Term{term} == known.term && known.leader != NodeId{});
    Message it = asks ? vote_request(from, term, last) : append(from, term, last);
    it.to = config.id;
    step_about("raft.term-order", "receive " + describe(it));
    const std::vector<Message> replies = node.receive(it);
    if (it.term > known.term) {
      known.term = it.term;
      known.vote = {};
      become(Role::follower, {});
    }
    if (!asks && it.term == known.term) return become(Role::follower, it.from);
    REQUIRE(replies.size() == 1);
    if (it.term < known.term) return check(!replies[0].is_granted, "an older term is refused");
    check_vote(it, replies[0].is_granted);
  }
  void check_vote(const Message& request, bool is_granted) {
    if (known.vote != NodeId{} && known.vote != request.from)
      return check(!is_granted, "raft.one-vote", "a second candidate of a term is refused");
    const LastEntry own = known.last;
    if (std::pair(request.log_term, request.log_index) < std::pair(own.term, own.index))
      return check(!is_granted, "raft.up-to-date", "a candidate with an older log is refused");
    // A node that refuses although its vote is free has compared the logs wrongly.
    check(is_granted || node.glance().vote != NodeId{}, "raft.up-to-date",
          "a free vote goes to a candidate whose log is at least as up to date");
    check(is_granted, "raft.one-vote", "the term's first candidate gets the vote, also again");
    known.vote = request.from;
    waited = 0;
  }
  void get_votes(Dice& dice) {
    const std::size_t size = members.everyone().size(), odds = 2 + dice.size(20);
    for (std::size_t left = dice.below(3 * size); left > 0; --left, compare()) {
      Message it = vote(1 + stride * (1 + dice.below(size)), known.term.value());
      it.to = config.id;
      it.is_granted = !dice.one_in(odds);
      if (dice.one_in(9)) it.term = it.term - stride;
      step_about("raft.majority", "receive " + describe(it));
      node.receive(it);
      if (known.role != Role::candidate) return;
      if (it.term == known.term) count(it.from, it.is_granted);
    }
  }
  void compare() {
    node.sent();
    const Glance now = node.glance();
    REQUIRE(now.term == known.term);
    REQUIRE(now.role == known.role);
    REQUIRE(now.last == known.last);
    const RuleScope of_vote("raft.one-vote");
    REQUIRE(now.vote == known.vote);
    const RuleScope of_leader("raft.known-leader");
    REQUIRE(now.leader == known.leader);
  }
};

TEST_CASE("3a.69 In any sequence of inputs, a node waits, votes and counts by the rules",
          "[3a.69]") {
  using M = ElectionModel;
  check_sequences<M>({&M::wait, &M::hear, &M::get_votes}, 8000, Shrink::numbers);
}

TEST_CASE("3a.70 A node keeps nothing of past elections", "[3a.70]") {
  Solo node(1, 5, Features{});
  check_no_growth("win an election, and vote in the next", [&](int) {
    node.become_leader();
    node.receive(vote_request(2, node.term().value() + 1));
  });
}
