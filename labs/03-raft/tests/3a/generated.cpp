// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3a: random sequences of inputs to one node, with any members, time-outs, terms and ids.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/raft/driven_node.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/reach.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

using namespace testkit;
using namespace testkit::raft;

static const Reach election_reach(
    "3a",
    {"tick", "start_election", "step down", "request_vote", "vote_response", "append_entries",
     "install_snapshot", "another response"},
    // These combinations cannot occur. start_election REQUIRES that the node is not the leader, and
    // only a leader steps down without a new term.
    {{"start_election", "leader"},
     {"step down", "follower without a leader"},
     {"step down", "follower of a leader"},
     {"step down", "pre-candidate"},
     {"step down", "candidate"},
     {"step down", "just restarted"},
     {"step down", "it has not voted"},
     {"step down", "an empty log in term 0"}});

struct ElectionModel {
  // Ids and terms differ by multiples of this stride, so they collide if a solution stores them in
  // too narrow an integer.
  std::uint64_t stride;
  Config config;
  Configuration& members = config.configuration;
  Restored stored;
  DrivenNode node;
  Glance known = node.glance();
  std::map<NodeId, bool> answers;
  std::uint64_t waited = 0;

  explicit ElectionModel(Dice& dice)
      : stride(std::uint64_t{1} << 8 * dice.below(6)),
        config(draw_config(dice, stride)),
        stored(draw_stored(dice, members, stride)),
        node(config, stored) {
    step("node 1 of " + text_of(members) + " starts as " + describe(known));
  }

  static Config draw_config(Dice& dice, std::uint64_t gap) {
    Config drawn{.id = NodeId{1}, .configuration = draw_members(dice, 40, gap), .features = {}};
    drawn.election_ticks_min = 2 + dice.size(600);
    drawn.election_ticks_max = drawn.election_ticks_min + dice.size(3);
    drawn.heartbeat_ticks = 1 + dice.below(drawn.election_ticks_min - 1);
    return drawn;
  }

  Kinds kinds() const {
    return all_kinds({node.role_kinds(),
                      node.log_kinds(),
                      node.member_kinds(),
                      {{"it has voted", known.vote != NodeId{}},
                       {"it has not voted", known.vote == NodeId{}},
                       {"an empty log in term 0", known.term == Term{}}}});
  }

  void become(Role role, NodeId leader) {
    if (known.role == Role::leader || leader != NodeId{}) waited = 0;
    known.role = role;
    known.leader = leader;
  }

  // Counts a vote. The candidate's own vote counts only if it is a voter. The contract: "A node
  // that was just removed may stand too. Then it needs a majority of the others."
  void count(NodeId from, bool is_granted) {
    answers.emplace(from, is_granted);
    if (members.agrees([&](NodeId id) { return answers.contains(id) && answers[id]; }))
      become(Role::leader, config.id);
    const auto may_grant = [&](NodeId id) { return !answers.contains(id) || answers[id]; };
    if (!members.agrees(may_grant) && node.role() == Role::follower) become(Role::follower, {});
  }

  void expect_election() {
    node.pump();
    std::multiset<NodeId> asked;
    for (const Message& it : node.sent(MessageType::request_vote))
      if (LastEntry{it.log_index, it.log_term} == known.last) asked.insert(it.to);
    for (const NodeId id : members.everyone())
      check(asked.count(id) == (id != config.id && members.is_voter(id) ? 1U : 0U),
            "raft.who-votes", "a candidate sends its last entry once to each other voter");
    ++known.term;
    become(Role::candidate, {});
    waited = 0;
    answers.clear();
    known.vote = config.id;
    count(config.id, true);
  }

  void wait(Dice& dice) {
    const std::size_t ticks = dice.below(config.election_ticks_max + 1);
    step_about("raft.waits", numbered("tick until it stands, at most ", ticks) + " times");
    if (ticks > 0) election_reach.count("tick", *this);
    const bool has_peers = !node.status().peers.empty();
    for (std::size_t i = 0; i < ticks && node.term() == known.term; ++i) {
      node->tick();
      const bool is_due = ++waited % config.heartbeat_ticks == 0 && has_peers;
      if (known.role != Role::leader) continue;
      check(node->has_ready() == is_due, "raft.heartbeat", "it sends every heartbeat_ticks");
      if (is_due) return node.pump();
    }
    if (known.role == Role::leader) return;
    if (!members.is_voter(config.id)) return expect_wait_of_non_voter();
    if (node.term() == known.term) return check(waited < config.election_ticks_max, "it stands");
    REQUIRE(std::clamp(waited, config.election_ticks_min, config.election_ticks_max) == waited);
    expect_election();
  }

  // The contract: "For every other node the election times out (election_timed_out) at the last
  // tick of its wait." If the node is not a voter, election_timed_out only makes it forget the
  // leader.
  void expect_wait_of_non_voter() {
    const bool has_timed_out = node.glance().leader == NodeId{};
    if (waited >= (has_timed_out ? config.election_ticks_min : config.election_ticks_max))
      known.leader = {};
  }

  // Starts an election by a direct call, without waiting for the election timer. Later tasks do
  // that too: for pre-vote (3e), a leadership transfer (3i) and the removal of a member (3f).
  void stand(Dice& dice) {
    if (known.role == Role::leader) return step_down();
    if (dice.one_in(3)) {
      step("it becomes a pre-candidate");
      node.rules().start_pre_election();
      become(Role::pre_candidate, {});
      waited = 0;
      return;
    }
    step_about("raft.majority", "call start_election");
    election_reach.count("start_election", *this);
    node.rules().start_election();
    expect_election();
  }

  void step_down() {
    step_about("raft.gives-up", "call become_follower with the leader's own term");
    election_reach.count("step down", *this);
    node.rules().step_down();
    become(Role::follower, {});
  }

  std::uint64_t near(Dice& dice, std::uint64_t it) const {
    const std::uint64_t below = std::max<std::uint64_t>(it, 1) - 1;
    return std::array{it / 2, below, it, it, it + 1, it + stride}[dice.below(6)];
  }

  Message draw_message(Dice& dice) const {
    using enum MessageType;
    const std::array types = {request_vote,     request_vote,    request_vote,  append_entries,
                              install_snapshot, append_response, vote_response, chunk_response};
    MessageType type = types[dice.one_in(2) ? dice.below(types.size()) : 3 * dice.below(2)];
    const std::uint64_t term = std::max<std::uint64_t>(near(dice, known.term.value()), 1);
    std::uint64_t from = 1 + stride * (1 + dice.size(41));
    // A term has only one leader. If the node knows the leader of this term, do not send it a
    // leader's message from any other node.
    const bool is_from_leader = type == append_entries || type == install_snapshot;
    if (is_from_leader && Term{term} == known.term && known.leader != NodeId{}) {
      if (known.role == Role::leader) type = request_vote;
      if (known.role != Role::leader) from = known.leader.value();
    }
    const std::uint64_t last_index = near(dice, known.last.index.value());
    const std::uint64_t last_term = near(dice, known.last.term.value());
    Message it = ballot(type, from, term, {last_index, last_term});
    it.to = config.id;
    it.is_transfer = type == request_vote && dice.one_in(4);
    it.is_granted = (type == vote_response || type == append_response) && dice.one_in(2);
    if (type == install_snapshot) it.snapshot = snapshot({last_index, last_term}, members, "");
    return it;
  }

  static std::string_view operation_of(MessageType type) {
    if (type == MessageType::request_vote) return "request_vote";
    if (type == MessageType::vote_response) return "vote_response";
    if (type == MessageType::append_entries) return "append_entries";
    return type == MessageType::install_snapshot ? "install_snapshot" : "another response";
  }

  void hear(Dice& dice) { receive(draw_message(dice)); }

  void receive(const Message& it) {
    using enum MessageType;
    step_about(it.type == vote_response ? "raft.majority" : "raft.term-order",
               "receive " + describe(it) + (it.is_transfer ? ", for a transfer" : ""));
    election_reach.count(operation_of(it.type), *this);
    const std::vector<Message> replies = node.receive(it);
    if (it.term < known.term) return expect_refusal(it, replies);
    if (it.term > known.term) {
      known.term = it.term;
      known.vote = {};
      become(Role::follower, {});
    }
    if (it.type == append_entries || it.type == install_snapshot) become(Role::follower, it.from);
    if (it.type == vote_response && known.role == Role::candidate) count(it.from, it.is_granted);
    if (it.type != request_vote) return;
    REQUIRE(replies.size() == 1);
    check_vote(it, replies[0].is_granted);
  }

  // The contract: "A request (request_vote, append_entries, install_snapshot) gets a refusal, which
  // carries [the newer term]. A response gets no answer."
  void expect_refusal(const Message& it, const std::vector<Message>& replies) const {
    using enum MessageType;
    if (it.type != request_vote && it.type != append_entries && it.type != install_snapshot)
      return check(replies.empty(), "a response of an older term gets no answer");
    REQUIRE(replies.size() == 1);
    check(!replies[0].is_granted, "an older term is refused");
    REQUIRE(replies[0].term == known.term);
    REQUIRE(replies[0].type == (it.type == request_vote ? vote_response : append_response));
    if (it.type == request_vote) return;
    REQUIRE(replies[0].log_index == it.log_index);
    check(replies[0].hint_index == Index{} && replies[0].hint_term == Term{},
          "the refusal of an older term has no hint");
  }

  void check_vote(const Message& request, bool is_granted) {
    if (known.vote != NodeId{} && known.vote != request.from)
      return check(!is_granted, "raft.one-vote", "a second candidate of a term is refused");
    const LastEntry own = known.last;
    if (std::pair(request.log_term, request.log_index) < std::pair(own.term, own.index))
      return check(!is_granted, "raft.up-to-date", "a candidate with an older log is refused");
    // The candidate's log is up to date here. So if the node refuses although it has not voted yet,
    // it has compared the logs wrongly.
    check(is_granted || node.glance().vote != NodeId{}, "raft.up-to-date",
          "a free vote goes to a candidate whose log is at least as up to date");
    check(is_granted, "raft.one-vote", "the term's first candidate gets the vote, also again");
    known.vote = request.from;
    waited = 0;
  }

  void get_votes(Dice& dice) {
    const std::size_t size = members.everyone().size();
    const std::size_t odds = 2 + dice.size(20);
    for (std::size_t left = dice.below(3 * size + 1); left > 0; --left) {
      const std::uint64_t from = 1 + stride * (1 + dice.below(size + 1));
      Message it = vote(from, std::max<std::uint64_t>(known.term.value(), 1));
      it.to = config.id;
      it.is_granted = !dice.one_in(odds);
      if (dice.one_in(9) && it.term > Term{stride}) it.term = it.term - stride;
      receive(it);
      compare();
      if (known.role != Role::candidate) return;
    }
  }

  void restart(Dice& dice) {
    if (!dice.one_in(2)) return;
    stored.hard_state = {known.term, known.vote, {}};
    const bool is_replaced = dice.one_in(2);
    if (is_replaced) {
      members = draw_members(dice, 40, stride);
      stored = draw_stored(dice, members, stride);
    }
    node.restart(stored);
    node.rules().use_configuration(members);
    known = node.glance();
    waited = 0;
    step(is_replaced ? "another node 1, of " + text_of(members) + ", starts as " + describe(known)
                     : "restart the node");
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
  check_sequences<M>({&M::wait, &M::hear, &M::hear, &M::get_votes, &M::stand, &M::restart}, 20'000,
                     Shrink::numbers);
}

TEST_CASE("3a.70 A node keeps nothing of past elections", "[3a.70]") {
  Solo node(1, 5, Features{});
  check_no_growth("win an election, and vote in the next", [&](int) {
    node.become_leader();
    node.receive(vote_request(2, node.term().value() + 1));
  });
}
