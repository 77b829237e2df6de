// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3i: a leader's lease and leadership transfers, in many configurations and with responses in any
// order.
#include <testkit/catch.hpp>
#include <testkit/raft/drawn_cluster.hpp>
#include <testkit/raft/leasing.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/quorums.hpp>
#include <testkit/rule.hpp>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::no_node;
using patina::raft::Proposed;
using patina::raft::Refusal;
using patina::raft::Ticks;

namespace {

constexpr std::uint64_t nodes = 5;

// The operation "read before applying" is not tested on a single voter. On a single voter, the
// ReadIndex code of task 3e answers as soon as the entries are applied, so a test can't tell
// whether the lease was used.
const Reach lease_reach("3i leader",
                        {"tick", "an echo", "an echo in a refusal", "read", "read before applying",
                         "propose", "hand over", "depose"},
                        {{"read before applying", "it is the only voter"}});

Config draw_lease_config(Dice& dice) {
  Config config = draw_voter(dice, nodes, leasing());
  config.heartbeat_ticks = 1 + dice.below(3);
  config.election_ticks_min = 4 + dice.below(dice.one_in(4) ? 40 : 8);
  config.election_ticks_max = 2 * config.election_ticks_min - 1;
  config.clock_drift_ticks_max = dice.size(config.election_ticks_min + 2);
  step(numbered("heartbeat_ticks is ", config.heartbeat_ticks) +
       numbered(", election_ticks_min ", config.election_ticks_min) +
       numbered(", and clock_drift_ticks_max ", config.clock_drift_ticks_max));
  return config;
}

// The model counts ticks from the moment at which the node becomes leader.
struct LeaseModel {
  struct Leadership {
    Ticks now = 0;
    Index no_op;
    std::map<std::uint64_t, Ticks> sent_at;  // the tick at which each round was sent
    std::map<NodeId, Ticks> bound_since;
    std::map<NodeId, Index> match;
    NodeId successor;
    Ticks deadline = 0;
    bool is_successor_told = false;
    bool is_given_up = false;
  };
  Solo node;
  NodeId self = node.config().id;
  Leadership known;
  std::uint64_t context = 0;

  explicit LeaseModel(Dice& dice) : node(draw_lease_config(dice)) { elect(); }

  const Configuration& members() const { return node.config().configuration; }
  Index last() const { return node.glance().last.index; }
  bool is_only_voter() const {
    return members().agrees([&](NodeId voter) { return voter == self; });
  }

  // The contract: "The lease begins at State::now of the sending, and lasts for election_ticks_min
  // - clock_drift_ticks_max ticks; the end is not included."
  bool is_lease_valid() const {
    const Config& config = node.config();
    return members().agrees([&](NodeId voter) {
      const auto bound = known.bound_since.find(voter);
      if (bound == known.bound_since.end()) return voter == self;
      return known.now + config.clock_drift_ticks_max < bound->second + config.election_ticks_min;
    });
  }

  Kinds kinds() const {
    const bool hands_over = known.successor != no_node;
    return {{"no entry of its term is committed", node.glance().commit < known.no_op},
            {"a valid lease", is_lease_valid() && !known.is_given_up},
            {"no valid lease", !is_lease_valid()},
            {"the successor lacks entries", hands_over && !known.is_successor_told},
            {"the successor was told", hands_over && known.is_successor_told},
            {"a transfer has failed", !hands_over && known.is_given_up},
            {"it is the only voter", is_only_voter()},
            {"a joint configuration", members().is_joint()}};
  }

  void elect() {
    step("tick 0: the node is elected");
    win_next_election(node);
    known = {};
    known.no_op = last();
    // Find the round number of the first heartbeat, which is the last message sent. The code of
    // task 3b may have sent the no-op before it, in an earlier round.
    std::uint64_t first_heartbeat = 0;
    for (const Message& each : node.sent()) first_heartbeat = each.round;
    known.sent_at[first_heartbeat] = 0;
  }

  // Returns true iff the latest read is answered without any further message from a peer.
  bool is_answered() {
    node.pump();
    const auto found = std::ranges::find(node.reads, context, &patina::raft::ReadState::context);
    if (found == node.reads.end() || found->is_refused) return false;
    check(found->index == node.glance().commit, "a read by lease is answered with commit_index");
    check(std::ranges::count(node.reads, context, &patina::raft::ReadState::context) == 1,
          "a read is answered once");
    return true;
  }

  void lead_again() {
    step("the node no longer leads; ask for a read");
    node->read_index(++context);
    check(!is_answered(), "only a leader answers a read");
    elect();
  }

  void depose(Dice& dice) {
    if (!dice.one_in(4)) return;
    lease_reach.count("depose", *this);
    step("another leader commits the whole log");
    hear_new_leader(node, last(), {}, last());
    lead_again();
  }

  void tick(Dice&) {
    lease_reach.count("tick", *this);
    step(numbered("tick ", ++known.now));
    node.tick();
    if (known.now == known.deadline) known.successor = no_node;
    if (node.role() != Role::leader) lead_again();
  }

  // `peer` responds to a heartbeat round. A rejection counts too, because the peer has still heard
  // the leader. The host takes no Ready here.
  void echo_round(Dice& dice, NodeId peer, std::size_t age) {
    const auto [round, sent_at] =
        *std::next(known.sent_at.rbegin(), static_cast<std::ptrdiff_t>(age));
    const bool refuses = dice.one_in(6);
    lease_reach.count(refuses ? "an echo in a refusal" : "an echo", *this);
    Index& match = known.match[peer];
    if (!refuses) match = last() - (dice.one_in(3) ? dice.size(last() - match) : 0);
    known.bound_since[peer] = std::max(known.bound_since[peer], sent_at);
    const std::uint64_t term = node.term().value();
    Message reply = refuses ? refuse(peer.value(), term, match.value(), {1, 0})
                            : accept(peer.value(), term, match.value());
    reply.to = self;
    reply.round = round;
    step(describe(reply) + numbered(" echoes round ", round) + numbered(" of tick ", sent_at));
    node->step(reply);
  }

  void hear(Dice& dice) {
    const NodeId peer = draw_one(dice, others_of(members(), self));
    echo_round(dice, peer, dice.size(known.sent_at.size() - 1));
  }

  void hear_all(Dice& dice) {
    const std::size_t age = dice.one_in(3) ? dice.size(known.sent_at.size() - 1) : 0;
    for (const NodeId peer : others_of(members(), self)) echo_round(dice, peer, age);
  }

  // Time passes, and the node stays leader because its peers respond.
  void go_on(Dice& dice) {
    if (!dice.one_in(3)) return;
    for (std::size_t left = dice.size(node.config().election_ticks_min); left > 0; --left) {
      tick(dice);
      compare();
      hear_all(dice);
      compare();
    }
  }

  // After a silence, all peers respond to an old round. A read at every tick then checks when the
  // resulting lease ends.
  void hear_late(Dice& dice) {
    if (!dice.one_in(4)) return;
    const Ticks timeout = node.config().election_ticks_min;
    for (std::size_t left = dice.below(timeout); left > 0; --left) {
      tick(dice);
      compare();
    }
    const std::size_t age = dice.below(std::min<std::size_t>(known.sent_at.size(), timeout));
    for (const NodeId peer : others_of(members(), self)) echo_round(dice, peer, age);
    compare();
    for (Ticks left = timeout; left > 0 && is_lease_valid(); --left) {
      read(dice);
      compare();
      tick(dice);
      compare();
    }
  }

  // "A read is answered at once iff the lease is valid and was not given up, an entry of the
  // leader's own term is committed, and this node has applied all entries up to commit_index."
  void read(Dice&) {
    lease_reach.count("read", *this);
    step_about(known.is_given_up ? "raft.lease-and-transfer" : "raft.lease-reads",
               "ask for a read");
    const bool has_lease = is_lease_valid() && !known.is_given_up;
    const bool may_read = has_lease && node.glance().commit >= known.no_op;
    node->read_index(++context);
    const bool is_answered_at_once = is_answered();
    REQUIRE(is_answered_at_once == may_read);
    if (may_read) check(node.sent().empty(), "a read by lease costs no message");
  }

  void read_before_applying(Dice& dice) {
    if (is_only_voter()) return;
    if (dice.one_in(2)) propose(dice);
    compare();
    if (dice.one_in(4)) hand_over(dice);
    compare();
    if (known.successor != no_node && dice.one_in(2)) echo_round(dice, known.successor, 0);
    compare();
    const Kinds before = kinds();
    hear_all(dice);
    if (node.glance().applied == node.glance().commit) return;
    lease_reach.count("read before applying", before);
    step("ask for a read, before the host has applied the committed entries");
    node->read_index(++context);
    const bool is_answered_at_once = is_answered();
    REQUIRE_FALSE(is_answered_at_once);
  }

  void propose(Dice&) {
    lease_reach.count("propose", *this);
    step_about("raft.transfer-is-bounded", "propose a command");
    REQUIRE(node.propose("x").refusal ==
            (known.successor == no_node ? Refusal::none : Refusal::transferring));
  }

  // The contract does not say which refusal wins if the target is invalid and another transfer is
  // running.
  void hand_over(Dice& dice) {
    if (!dice.one_in(2)) return;
    const NodeId to{dice.below(nodes + 2)};
    lease_reach.count("hand over", *this);
    step_about("raft.transfer-to-a-voter", numbered("hand over to node ", to.value()));
    const bool is_valid = to != self && members().is_voter(to);
    const bool is_free = known.successor == no_node || known.successor == to;
    const Proposed result = node->transfer(to);
    REQUIRE(result.first == Index{});
    if (!is_free && result.refusal == Refusal::transferring) return;
    const Refusal of_a_voter = is_free ? Refusal::none : Refusal::transferring;
    REQUIRE(result.refusal == (is_valid ? of_a_voter : Refusal::invalid));
    if (!is_valid || known.successor == to) return;
    known.successor = to;
    known.deadline = known.now + node.config().election_ticks_min;
    known.is_successor_told = false;
  }

  // "As soon as the match_index of `to` is the end of the log, the leader sends it timeout_now,
  // once for each transfer."
  void compare() {
    node.pump();
    const bool is_due = known.successor != no_node && !known.is_successor_told &&
                        known.match[known.successor] == last();
    const RuleScope of_transfer("raft.transfer-when-even");
    const std::vector<Message> timeout_nows = node.sent(MessageType::timeout_now);
    REQUIRE(timeout_nows.size() == (is_due ? 1U : 0U));
    if (is_due) REQUIRE(timeout_nows[0].to == known.successor);
    if (is_due) known.is_successor_told = known.is_given_up = true;
    for (const Message& each : node.sent()) known.sent_at.emplace(each.round, known.now);
    node.reads.clear();
  }
};

}  // namespace

TEST_CASE(
    "3i.37 In any configuration, a majority of the voters renews a lease, until timeout_now is "
    "sent",
    "[3i.37]") {
  for (const QuorumCase& each : quorum_cases()) {
    step("a read after the first lease has ended: " + each.text());
    Solo node = settled_leader(each.config(leasing()));
    node.tick(lease_of(node));
    agree(node, each.answering);
    node.sent();
    REQUIRE(reads_at_once(node) == each.is_majority);
    if (each.is_majority) REQUIRE(node.sent().empty());
  }
  using M = LeaseModel;
  check_sequences<M>(
      {&M::tick, &M::tick, &M::hear, &M::hear_all, &M::go_on, &M::hear_late, &M::read, &M::read,
       &M::read_before_applying, &M::propose, &M::hand_over, &M::depose},
      20'000, Shrink::numbers);
}
