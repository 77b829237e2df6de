// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3e: random sequences of inputs to one node, and what reads cost.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/raft/counted_node.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/reading.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>
#include <testkit/work.hpp>

using namespace testkit;
using namespace testkit::raft;

static Config drawn_config(Dice& dice, const Features& features) {
  const std::uint64_t count = 2 + dice.below(8);
  Config config{.id = NodeId{1}, .configuration = voters_up_to(count), .features = features};
  config.configuration.learners = {NodeId{count + 1}};
  config.election_ticks_min = 3 + dice.below(12);
  config.election_ticks_max = 2 * config.election_ticks_min;
  step(numbered("node 1 of ", count) +
       numbered(" voters and a learner; election_ticks_min is ", config.election_ticks_min));
  return config;
}

struct ReadModel {
  struct Read {
    std::uint64_t context;
    std::uint64_t round_before;
    Index index_min;
  };
  Solo node;
  std::deque<Read> waiting;
  std::vector<Message> sent;  // in this leadership
  std::map<NodeId, std::uint64_t> echoed;
  Index no_op;

  explicit ReadModel(Dice& dice) : node(drawn_config(dice, reading())) { elect(); }
  void elect() {
    node.become_leader();
    no_op = node.glance().last.index;
    echoed = {{NodeId{1}, UINT64_MAX}};
    node.tick();
    sent = node.sent();
    REQUIRE(!sent.empty());
  }
  void read(Dice& dice) {
    const std::uint64_t context = dice.one_in(2) ? dice.below(3) : dice.next();
    step(numbered("ask for a read with the context ", context));
    waiting.push_back({context, sent.back().round, std::max(no_op, node.glance().commit)});
    node->read_index(context);
  }
  void propose(Dice&) {
    step("propose a command");
    node.propose("x");
  }
  void echo(NodeId peer, std::uint64_t round, Index index) {
    Message reply = to_node(node, accept(peer.value(), node.term().value(), index.value()));
    reply.round = round;
    echoed[peer] = std::max(echoed[peer], round);
    node->step(reply);
  }
  void answer(Dice& dice) {
    const Message& asked = sent[sent.size() - 1 - dice.size(sent.size() - 1)];
    step(numbered("node ", asked.to.value()) + numbered(" answers round ", asked.round));
    echo(asked.to, asked.round, asked.log_index + asked.entries.size());
  }
  void answer_all(Dice&) {
    if (waiting.empty()) return;
    step("a majority answers everything, three times");
    const std::uint64_t count = node.config().configuration.voters.size();
    for (int i = 0; i < 3; ++i, compare())
      for (std::uint64_t peer = count; peer > (count + 1) / 2; --peer)
        echo(NodeId{peer}, sent.back().round, node.glance().last.index);
    check(waiting.empty(), "each read gets an answer of its own");
  }
  void depose(Dice& dice) {
    if (!dice.one_in(3)) return;
    step("the leader is deposed, and elected again");
    node.become_follower_of(2, node.term().value() + 1);
    std::multiset<std::uint64_t> asked, refused;
    for (const Read& each : std::exchange(waiting, {})) asked.insert(each.context);
    for (const auto& each : std::exchange(node.reads, {}))
      if (each.is_refused && each.index == Index{}) refused.insert(each.context);
    check(refused == asked, "raft.read-refused", "each waiting read is refused once");
    elect();
  }
  void compare() {
    node.pump();
    for (Message& each : node.sent()) sent.push_back(std::move(each));
    for (const auto& answered : node.reads) {
      REQUIRE(!waiting.empty());
      const Read read = waiting.front();
      waiting.pop_front();
      check(answered.context == read.context && !answered.is_refused, "answers come in order");
      check(read.index_min <= answered.index && answered.index <= node.glance().applied,
            "a read's index covers what was committed before it, and is applied");
      const auto has_echoed = [&](NodeId peer) { return echoed[peer] > read.round_before; };
      check(node.config().configuration.agrees(has_echoed), "raft.read-needs-a-majority",
            "a majority has echoed a round that is newer than the read");
    }
    forget(node);
  }
};

TEST_CASE("3e.50 In any sequence of inputs, each read gets one right answer", "[3e.50]") {
  using M = ReadModel;
  check_sequences<M>({&M::read, &M::propose, &M::answer, &M::answer_all, &M::depose}, 5000,
                     Shrink::numbers);
}

struct QuorumModel {
  Solo node;
  std::uint64_t now = 0;
  std::map<NodeId, std::uint64_t> heard_at;  // from the leader, or by a leader from its peers

  explicit QuorumModel(Dice& dice) : node(drawn_config(dice, patina::raft::features_up_to('e'))) {}
  bool has_heard_majority(std::uint64_t ticks) {
    return node.config().configuration.agrees(
        [&](NodeId peer) { return peer == NodeId{1} || now - heard_at[peer] < ticks; });
  }
  void tick(Dice&) {
    step(numbered("tick ", ++now));
    const bool has_led = node.role() == Role::leader;
    node.tick();
    const std::uint64_t limit = node.config().election_ticks_min;
    if (!has_led) return;
    check(node.role() == Role::leader ? has_heard_majority(2 * limit) : !has_heard_majority(limit),
          "raft.check-quorum", "a leader steps down after one to two timeouts without a majority");
  }
  void hear(Dice& dice) {
    const bool leads = node.role() == Role::leader;
    const auto peer = 2 + (leads ? dice.below(node.config().configuration.voters.size()) : 0);
    step(numbered(leads ? "the leader hears node " : "a new term is led by node ", peer));
    heard_at[NodeId{peer}] = now;
    if (!leads) return node.become_follower_of(peer, node.term().value() + 1);
    node.receive(accept(peer, node.term().value(), 0));
    tick(dice);
  }
  void elect(Dice&) {
    if (node.role() != Role::follower) return;
    step("the node is elected");
    node.become_leader();
    for (const NodeId peer : node.config().configuration.everyone()) heard_at[peer] = now;
  }
  void ask(Dice& dice) {
    const Glance before = node.glance();
    const auto near = [&](auto it) { return std::max<std::uint64_t>(it + dice.size(300), 1) - 1; };
    const At own{before.last.index.value(), before.last.term.value()};
    const At last{near(own.index), near(own.term)};
    const Message asked = pre_vote_request(2, near(before.term.value()), last);
    step("receive " + describe(to_node(node, asked)));
    const bool has_leader = before.role == Role::leader ||
                            (before.leader == NodeId{2} &&
                             now - heard_at[before.leader] < node.config().election_ticks_min);
    const bool is_current = std::pair(last.term, last.index) >= std::pair(own.term, own.index);
    const Message reply = node.answer(asked);
    REQUIRE(reply.is_granted == (asked.term > before.term && is_current && !has_leader));
    const RuleScope scope("raft.pre-vote-answers");
    REQUIRE(reply.term == (reply.is_granted ? asked.term : before.term));
    check(node.glance() == before, "raft.pre-vote-binds-nothing", "a pre-vote changes nothing");
  }
  void compare() { forget(node); }
};

TEST_CASE("3e.51 In any sequence of inputs, pre-votes and stepping down follow who was heard",
          "[3e.51]") {
  using M = QuorumModel;
  check_sequences<M>({&M::tick, &M::hear, &M::elect, &M::ask}, 6000, Shrink::numbers);
}

static void confirm(Solo& leader) {
  for (int i = 0; i < 3; ++i) leader.receive(accept(2, leader.term().value(), last_of(leader)));
  forget(leader);
}

TEST_CASE("3e.52 A read gets no slower with more waiting reads, or a longer log", "[3e.52]") {
  check_work([](Meter& meter) {
    Solo node = counted_node(reading());
    node.become_follower_of(2, 1);
    node.receive(append(2, 1, {}, log(1, std::vector<std::uint64_t>(meter.size(), 1))));
    node.become_leader();
    const auto read = [&](int i) { node->read_index(i); };
    meter.each("ask a new leader for a read", read);
    meter.all("answer the reads", [&] { confirm(node); });
    meter.each("ask for a read", read);
    meter.all("refuse the reads", [&] { node.become_follower_of(2, 9); });
  });
}

TEST_CASE("3e.53 A leader keeps nothing of the reads that it has answered", "[3e.53]") {
  Solo node = reading_leader(3);
  check_no_growth("ask for a read, and confirm it", [&](int i) {
    node->read_index(i);
    if (i % 2 == 1) confirm(node);
  });
}
