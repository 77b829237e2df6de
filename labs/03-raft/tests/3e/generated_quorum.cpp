// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3e: random sequences of ticks, pre-votes and votes, with any members and any log.
#include <testkit/catch.hpp>
#include <testkit/raft/driven_node.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/reach.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

using namespace testkit;
using namespace testkit::raft;

static const Reach quorum_reach("3e quorum",
                                {"tick", "start_pre_election", "on_pre_vote", "a yes", "a no",
                                 "request_vote"},
                                // This pair cannot occur, because a leader has no election timer.
                                {{"start_pre_election", "leader"}});

struct QuorumModel {
  Configuration members;
  DrivenNode node;
  std::uint64_t now = 0;
  // The tick at which each node was last heard. A follower tracks its leader, and a leader tracks
  // its peers.
  std::map<NodeId, std::uint64_t> heard_at;
  std::map<NodeId, bool> first_answers;  // each node's first answer in this pre-vote
  std::set<NodeId> supporters;

  static Config draw_config(Dice& dice, const Configuration& first) {
    Config config{
        .id = NodeId{1}, .configuration = first, .features = patina::raft::features_up_to('e')};
    config.election_ticks_min = 3 + dice.below(12);
    config.election_ticks_max = 2 * config.election_ticks_min;
    step(numbered("election_ticks_min is ", config.election_ticks_min));
    return config;
  }

  explicit QuorumModel(Dice& dice)
      : members(draw_members(dice, 8)), node(draw_config(dice, members)) {
    start(dice);
  }

  Kinds kinds() const {
    return all_kinds({node.role_kinds(),
                      node.log_kinds(),
                      node.member_kinds(),
                      {{"its leader has been silent", is_leader_silent()}}});
  }

  bool was_heard(NodeId peer, std::uint64_t ticks) const {
    return peer == NodeId{1} || now - heard_at.at(peer) < ticks;
  }

  // In a joint configuration, the leader counts itself only in the voter lists that contain it.
  bool has_heard_majority(std::uint64_t ticks) const {
    return members.agrees([&](NodeId peer) { return was_heard(peer, ticks); });
  }

  bool has_live_leader() const {
    const NodeId leader = node.glance().leader;
    return leader != NodeId{} && was_heard(leader, node.config().election_ticks_min);
  }

  bool is_leader_silent() const { return node.glance().leader != NodeId{} && !has_live_leader(); }

  void note_all_as_heard() {
    for (const NodeId peer : members.everyone()) heard_at[peer] = now;
  }

  void start(Dice& dice) {
    node.rules().use_configuration(members);
    node.restart(draw_stored(dice, members, 3));
    node.pump();
    step("node 1 of " + text_of(members) + " starts as " + describe(node.glance()));
  }

  void change_members(Dice& dice) {
    if (!dice.one_in(3)) return;
    if (dice.one_in(3) || node.role() == Role::candidate || node.role() == Role::pre_candidate) {
      node.rules().step_down();
      members = draw_members(dice, 8);
      return start(dice);
    }
    members = draw_members(dice, 8);
    step("the members change to " + text_of(members) + ", and a leader hears them all");
    node.rules().use_configuration(members);
    if (node.role() != Role::leader) return;
    for (const auto& peer : node.status().peers)
      node.receive(accept(peer.id.value(), node.term().value(), 0));
    note_all_as_heard();
  }

  // The contract: "With a majority (in a joint configuration, of both lists) it stands for
  // election." So a pre-candidate with a majority of pre-votes starts a real election. The contract
  // does not say whether a yes counts if the same node has said no before.
  void expect_standing_iff_supported(const Glance& before) {
    const auto said_yes_first = [&](NodeId id) {
      return first_answers.contains(id) && first_answers[id];
    };
    const bool has_stood = node.term() > before.term;
    const RuleScope scope("raft.pre-vote-asks-first");
    if (has_stood) {
      check(members.agrees([&](NodeId id) { return supporters.contains(id); }),
            "a pre-candidate stands only with the support of a majority");
      REQUIRE(node.term() == before.term + 1);
      return note_all_as_heard();
    }
    check(!members.agrees(said_yes_first), "with the support of a majority it stands");
    check(node.glance().vote == before.vote && node.glance().leader == NodeId{},
          "raft.pre-vote-binds-nothing", "a pre-candidate keeps its vote, and has no leader");
  }

  void expect_pre_election(const Glance& before) {
    first_answers = {{NodeId{1}, true}};
    supporters = {NodeId{1}};
    expect_standing_iff_supported(before);
    if (node.term() > before.term) return;
    REQUIRE(node.role() == Role::pre_candidate);
    std::set<NodeId> asked;
    for (const Message& it : node.sent(MessageType::pre_vote))
      if (it.term == before.term + 1 && LastEntry{it.log_index, it.log_term} == before.last)
        asked.insert(it.to);
    for (const NodeId id : members.everyone())
      check(asked.contains(id) == (id != NodeId{1} && members.is_voter(id)),
            "raft.pre-vote-asks-first", "it asks the other voters about the term after its own");
  }

  void tick(Dice&) {
    ++now;
    step(numbered("tick ", now));
    quorum_reach.count("tick", *this);
    const Glance before = node.glance();
    node->tick();
    if (before.role != Role::leader) {
      const bool has_timed_out = node->has_ready() && members.is_voter(NodeId{1});
      node.pump();
      if (has_timed_out) expect_pre_election(before);
      return;
    }
    const std::uint64_t limit = node.config().election_ticks_min;
    check(node.role() == Role::leader ? has_heard_majority(2 * limit) : !has_heard_majority(limit),
          "raft.check-quorum", "a leader steps down after one to two timeouts without a majority");
    if (node.role() != Role::leader)
      check(node.term() == before.term && node.glance().leader == NodeId{}, "raft.check-quorum",
            "it becomes a follower without a leader, in its own term");
  }

  void wait(Dice& dice) {
    const Role before = node.role();
    for (auto left = dice.below(node.config().election_ticks_max); left > 0; --left) {
      if (node.role() != before) return;
      tick(dice);
      compare();
      if (!is_leader_silent() || !dice.one_in(2)) continue;
      // The node has not heard its leader for a while. That state lasts only until the election
      // timer fires, so random inputs would rarely hit it. Therefore send an input right now.
      const std::array inputs = {&QuorumModel::get_answer, &QuorumModel::ask, &QuorumModel::stand};
      const auto input = inputs[dice.below(inputs.size())];
      (this->*input)(dice);
      compare();
    }
  }

  NodeId draw_peer(Dice& dice) const {
    const std::vector<NodeId> everyone = members.everyone();
    const NodeId peer = everyone[dice.below(everyone.size())];
    return peer == NodeId{1} ? NodeId{99} : peer;
  }

  void hear(Dice& dice) {
    const bool leads = node.role() == Role::leader;
    const NodeId peer = draw_peer(dice);
    step((leads ? "the leader hears node " : "a new term is led by node ") + to_string(peer));
    heard_at[peer] = now;
    if (!leads) return node.become_follower_of(peer.value(), node.term().value() + 1);
    node.receive(accept(peer.value(), node.term().value(), 0));
    compare();
    tick(dice);
  }

  // Calls start_pre_election directly instead of waiting for the election timer. A node that was
  // removed from the configuration has no such timer until task 3f is solved.
  void stand(Dice& dice) {
    if (node.role() == Role::leader) return;
    if (dice.one_in(3)) {
      step("the node is elected");
      node.win_election();
      return note_all_as_heard();
    }
    step("call start_pre_election");
    quorum_reach.count("start_pre_election", *this);
    const Glance before = node.glance();
    node.rules().start_pre_election();
    node.pump();
    expect_pre_election(before);
  }

  void get_answer(Dice& dice) {
    const Glance before = node.glance();
    const bool is_yes = !dice.one_in(4);
    const NodeId from = draw_peer(dice);
    // Normally a yes carries the node's next term, and a no its current term. `has_odd_term` swaps
    // the two: the yes then answers an earlier pre-vote, and the no comes from a newer term.
    const bool has_odd_term = dice.one_in(4);
    const std::uint64_t term = before.term.value() + (is_yes == has_odd_term ? 0 : 1);
    Message it = answer(MessageType::pre_vote_response, from.value(), term, is_yes);
    it.to = NodeId{1};
    step_about("raft.pre-vote-answers", "receive " + describe(it));
    quorum_reach.count(is_yes ? "a yes" : "a no", *this);
    node.receive(it);
    if (!is_yes && has_odd_term) {
      // The contract covers only a pre-candidate. In any other role, the node may ignore this late
      // response.
      if (before.role != Role::pre_candidate && node.glance() == before) return;
      check(node.role() == Role::follower && node.term() == it.term &&
                node.glance().leader == NodeId{},
            "it becomes a follower of the newer term, without a leader");
      return;
    }
    if (before.role != Role::pre_candidate || has_odd_term)
      return check(node.glance() == before, "an answer to another question changes nothing");
    first_answers.emplace(from, is_yes);
    if (is_yes) supporters.insert(from);
    expect_standing_iff_supported(before);
  }

  void get_answers(Dice& dice) {
    for (std::size_t left = 1 + dice.size(15); left > 0; --left) {
      get_answer(dice);
      if (node.role() != Role::pre_candidate) return;
    }
  }

  void ask(Dice& dice) {
    const Glance before = node.glance();
    const auto near = [&](auto it) { return std::max<std::uint64_t>(it + dice.size(300), 1) - 1; };
    const At own{before.last.index.value(), before.last.term.value()};
    const At last{near(own.index), near(own.term)};
    const std::uint64_t term = std::max<std::uint64_t>(near(before.term.value()), 1);
    Message asked = pre_vote_request(draw_peer(dice).value(), term, last);
    asked.to = NodeId{1};
    if (dice.one_in(3)) return ask_for_vote(asked);
    step("receive " + describe(asked));
    quorum_reach.count("on_pre_vote", *this);
    const bool has_leader = has_live_leader();
    const bool is_current = std::pair(last.term, last.index) >= std::pair(own.term, own.index);
    const Message reply = node.answer(asked);
    REQUIRE(reply.is_granted == (asked.term > before.term && is_current && !has_leader));
    const RuleScope scope("raft.pre-vote-answers");
    REQUIRE(reply.term == (reply.is_granted ? asked.term : before.term));
    check(node.glance() == before, "raft.pre-vote-binds-nothing", "a pre-vote changes nothing");
  }

  // While a node has recently heard a leader, it "ignores a request_vote and even its term."
  void ask_for_vote(Message asked) {
    asked.type = MessageType::request_vote;
    step_about("raft.leader-is-left-alone", "receive " + describe(asked));
    quorum_reach.count("request_vote", *this);
    const bool has_leader = has_live_leader();
    check(node.receive(asked).empty() == has_leader,
          "it ignores a candidate iff it leads, or has heard its leader lately");
  }

  void compare() {
    node.pump();
    node.forget_output();
  }
};

TEST_CASE("3e.51 In any sequence of inputs, pre-votes and stepping down follow who was heard",
          "[3e.51]") {
  using M = QuorumModel;
  check_sequences<M>(
      {&M::tick, &M::wait, &M::hear, &M::stand, &M::get_answers, &M::ask, &M::change_members},
      15'000, Shrink::numbers);
}
