// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3e: random sequences of reads and other inputs, with any members and any log.
#include <testkit/catch.hpp>
#include <testkit/raft/driven_node.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/reading.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

using namespace testkit;
using namespace testkit::raft;

static const Reach read_reach(
    "3e reads", {"request_read", "an echo", "entries are applied", "refuse_reads"},
    // These combinations cannot occur. An echo is a response that repeats the number of a heartbeat
    // round. Only a leader receives echoes, and only a leader refuses its waiting reads when it
    // steps down. An entry stays in the log until it is applied.
    {{"an echo", "it does not lead"},
     {"refuse_reads", "it does not lead"},
     {"entries are applied", "a snapshot and no entries"}});

struct ReadModel {
  struct Read {
    std::uint64_t context;
    std::uint64_t round_before;
    Index index_min;
    bool is_confirmed = false;
  };
  Configuration members;
  DrivenNode node{{.id = NodeId{1}, .configuration = members, .features = reading()}};
  std::deque<Read> waiting;
  std::vector<Message> sent;  // the messages sent since the node became leader
  std::map<NodeId, std::uint64_t> echoed;
  std::uint64_t round = 0;  // the newest heartbeat round that was sent
  Index no_op;
  Index handed;  // the last entry handed to the state machine, which may be slow to apply it
  bool is_machine_slow = false;

  explicit ReadModel(Dice& dice) : members(draw_members(dice, 8)) {
    restart(dice);
    lead();
  }

  Kinds kinds() const {
    const Glance now = node.glance();
    return all_kinds({node.log_kinds(),
                      node.member_kinds(),
                      {{"it does not lead", !leads()},
                       {"no entry of its term is committed", leads() && now.commit < no_op},
                       {"committed entries are not applied", now.applied < now.commit},
                       {"no read waits", waiting.empty()},
                       {"reads wait", !waiting.empty()}}});
  }

  bool leads() const { return node.role() == Role::leader; }

  void restart(Dice& dice) {
    node.restart(draw_stored(dice, members, 3));
    node.is_written_at_once = false;
    handed = {};
    round = 0;
    step("node 1 of " + text_of(members) + " starts as " + describe(node.glance()));
  }

  void lead() {
    if (leads()) return;
    step("it is elected");
    node.rules().start_election();
    serve();
    for (const NodeId voter : members.everyone())
      if (node.role() == Role::candidate && voter != NodeId{1})
        node.receive(vote(voter.value(), node.term().value()));
    REQUIRE(node.role() == Role::leader);
    no_op = node.glance().last.index;
    echoed = {{NodeId{1}, UINT64_MAX}};
    sent.clear();
    node.tick();
    compare();
  }

  void read(Dice& dice) {
    const std::uint64_t context = dice.one_in(2) ? dice.below(3) : dice.next();
    step(numbered("ask for a read with the context ", context));
    read_reach.count("request_read", *this);
    waiting.push_back({context, round, std::max(no_op, node.glance().commit)});
    node->read_index(context);
    if (!leads()) expect_refusals();
  }

  void propose(Dice&) {
    lead();
    step("propose a command");
    node.propose("x");
  }

  void echo(NodeId peer, std::uint64_t echoed_round, Index index) {
    Message reply = to_node(node, accept(peer.value(), node.term().value(), index.value()));
    reply.round = echoed_round;
    echoed[peer] = std::max(echoed[peer], echoed_round);
    read_reach.count("an echo", *this);
    node->step(reply);
  }

  void answer(Dice& dice) {
    lead();
    if (sent.empty()) return;
    const Message asked = sent[sent.size() - 1 - dice.size(sent.size() - 1)];
    step(numbered("node ", asked.to.value()) + numbered(" answers round ", asked.round));
    echo(asked.to, asked.round, asked.log_index + asked.entries.size());
  }

  std::set<NodeId> bare_majority() const {
    std::set<NodeId> peers;
    const auto answers = [&](NodeId id) { return id == NodeId{1} || peers.contains(id); };
    for (std::vector<NodeId> left = members.everyone(); !members.agrees(answers); left.pop_back())
      if (left.back() != NodeId{1} && members.is_voter(left.back())) peers.insert(left.back());
    return peers;
  }

  void answer_all(Dice& dice) {
    if (waiting.empty()) return;
    step("a majority answers everything, three times");
    is_machine_slow = false;
    const std::set<NodeId> peers = bare_majority();
    for (int i = 0; i < 3; ++i) {
      // A single voter receives no responses, so a solution might check its waiting reads only when
      // it applies an entry. So give the node an entry to apply.
      if (peers.empty()) propose(dice);
      for (const NodeId peer : peers) echo(peer, round, node.glance().last.index);
      compare();
    }
    check(waiting.empty(), "each read gets an answer of its own");
  }

  void stall_machine(Dice&) {
    is_machine_slow = !is_machine_slow;
    step(is_machine_slow ? "the state machine stalls" : "the state machine goes on");
  }

  void compact(Dice&) {
    const Glance now = node.glance();
    if (now.applied <= now.base.index) return;
    step("the log is compacted up to " + to_string(now.applied));
    node->compact(now.applied, Bytes());
  }

  void change_members(Dice& dice) {
    if (!dice.one_in(3)) return;
    lead();
    members = draw_members(dice, 8);
    step("an entry changes the members to " + text_of(members));
    std::erase_if(sent, [&](const Message& it) { return !members.has(it.to); });
    node.rules().use_configuration(members);
    node.propose("members");
    node.tick();
  }

  void expect_refusals() {
    serve();
    std::multiset<std::uint64_t> asked;
    std::multiset<std::uint64_t> refused;
    for (const Read& each : std::exchange(waiting, {})) asked.insert(each.context);
    for (const auto& each : std::exchange(node.reads, {}))
      if (each.is_refused && each.index == Index{}) refused.insert(each.context);
    check(refused == asked, "raft.read-refused", "each waiting read is refused once");
  }

  void depose(Dice& dice) {
    if (!leads() || !dice.one_in(3)) return;
    const bool keeps_term = dice.one_in(2);
    step(keeps_term ? "the leader steps down" : "a new leader has committed its whole log");
    read_reach.count("refuse_reads", *this);
    if (keeps_term) node.rules().step_down();
    const Glance before = node.glance();
    const At last{before.last.index.value(), before.last.term.value()};
    if (!keeps_term) node.receive(append(99, before.term.value() + 1, last, {}, last.index));
    expect_refusals();
    const std::size_t next = dice.below(4);
    if (next == 0) lead();
    if (next == 1) restart(dice);
    if (next == 2) {
      step("it becomes a pre-candidate");
      node.rules().start_pre_election();
    }
    if (next == 3 && !bare_majority().empty()) {
      step("it stands for election");
      node.rules().start_election();
    }
  }

  // Processes all Readies, but does not apply their committed entries: compare() does that.
  void serve() {
    while (node->has_ready()) {
      Ready ready = node.ready();
      if (!ready.committed.is_empty()) handed = ready.committed.last;
      ready.committed = {};
      node.finish(ready);
    }
  }

  void check_answers() {
    serve();
    for (const Message& each : node.sent(MessageType::append_entries)) {
      round = std::max(round, each.round);
      sent.push_back(each);
    }
    for (const auto& answered : node.reads) {
      REQUIRE(!waiting.empty());
      const Read read = waiting.front();
      waiting.pop_front();
      check(answered.context == read.context && !answered.is_refused, "answers come in order");
      check(read.index_min <= answered.index && answered.index <= node.glance().applied,
            "a read's index covers what was committed before it, and is applied");
      check(read.is_confirmed, "raft.read-needs-a-majority",
            "a majority has echoed a round that is newer than the read");
    }
    node.forget_output();
  }

  // A read "waits for the echo of a majority (in a joint configuration, of both lists)". The leader
  // counts itself only in the voter lists that contain it. A confirmed read stays confirmed when
  // the members change.
  void note_confirmations() {
    for (Read& read : waiting) {
      const auto has_echoed = [&](NodeId peer) { return echoed[peer] > read.round_before; };
      if (!read.is_confirmed && !members.agrees(has_echoed)) return;
      read.is_confirmed = true;
    }
  }

  void compare() {
    note_confirmations();
    check_answers();
    while (!is_machine_slow && node.glance().applied < handed) {
      read_reach.count("entries are applied", *this);
      node->applied(handed);
      check_answers();
    }
  }
};

TEST_CASE("3e.50 In any sequence of inputs, each read gets one right answer", "[3e.50]") {
  using M = ReadModel;
  check_sequences<M>({&M::read, &M::read, &M::propose, &M::answer, &M::answer, &M::answer_all,
                      &M::depose, &M::stall_machine, &M::compact, &M::change_members},
                     15'000, Shrink::numbers);
}
