// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3i: a leader's lease and transfers, with majorities of every shape and answers in any order.
#include <testkit/catch.hpp>
#include <testkit/raft/leasing.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/quorums.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::no_node;
using patina::raft::Ticks;

namespace {

Config drawn_lease_config(Dice& dice) {
  const std::vector<QuorumCase> cases = quorum_cases();
  Config config = cases[dice.below(cases.size())].config(leasing());
  config.heartbeat_ticks = 1 + dice.below(2);
  config.clock_drift_ticks_max = dice.below(config.election_ticks_min);
  step("node 1 leads '" + std::string(config.configuration.encode().view()) +
       numbered("'; heartbeat_ticks is ", config.heartbeat_ticks) +
       numbered(", and a lease lasts for ",
                config.election_ticks_min - config.clock_drift_ticks_max));
  return config;
}

// Ticks count from the beginning of the leadership, at which all peers have answered.
struct LeaseModel {
  struct Leadership {
    Ticks now = 0;
    std::map<std::uint64_t, Ticks> sent_at;  // by round
    std::map<NodeId, Ticks> bound_since;
    std::map<NodeId, std::uint64_t> lacking;  // entries
    NodeId successor;
    Ticks deadline = 0;
    bool is_successor_told = false;
    bool is_given_up = false;
  };
  Solo node;
  Leadership known;

  explicit LeaseModel(Dice& dice) : node(elected_leader(drawn_lease_config(dice))) { begin(); }

  const Configuration& members() const { return node.config().configuration; }
  std::uint64_t count() const { return members().everyone().size(); }

  void begin() {
    step("tick 0: all peers acknowledge a command");
    known = {};
    answer_all(node, 2, count());
    node.propose("x");
    answer_all(node, 2, count());
    compare();
  }

  void elect() {
    step("node 1 has stepped down, and is elected again");
    node.sent();
    node.become_leader();
    begin();
  }

  void tick(Dice&) {
    step(numbered("tick ", ++known.now));
    node.tick();
    if (known.now == known.deadline) known.successor = no_node;
    if (node.role() != Role::leader) elect();
  }

  void hear(Dice& dice) {
    if (known.sent_at.empty()) return;
    const NodeId peer{2 + dice.below(count() - 1)};
    const auto age = static_cast<std::ptrdiff_t>(dice.size(known.sent_at.size() - 1));
    const auto [round, sent_at] = *std::next(known.sent_at.rbegin(), age);
    known.lacking[peer] = dice.below(known.lacking[peer] + 1);
    known.bound_since[peer] = std::max(known.bound_since[peer], sent_at);
    Message reply = echo(node, peer.value(), round);
    reply.log_index = reply.log_index - known.lacking[peer];
    step(numbered("node ", peer.value()) + numbered(" echoes round ", round) +
         numbered(" of tick ", sent_at) +
         numbered("; entries that it lacks: ", known.lacking[peer]));
    node.receive(reply);
  }

  void read(Dice&) {
    step("ask for a read");
    if (known.is_given_up) {
      const RuleScope of_transfer("raft.lease-and-transfer");
      REQUIRE_FALSE(reads_at_once(node));
      return;
    }
    const bool has_lease = members().agrees([&](NodeId voter) {
      return voter == NodeId{1} || known.now < known.bound_since[voter] + lease_of(node);
    });
    REQUIRE(reads_at_once(node) == has_lease);
  }

  void propose(Dice&) {
    step_about("raft.transfer-is-bounded", "propose a command");
    REQUIRE(node.propose("x").is_taken() == (known.successor == no_node));
    if (known.successor != no_node) return;
    for (const NodeId peer : members().everyone()) ++known.lacking[peer];
  }

  void hand_over(Dice& dice) {
    const NodeId to{1 + dice.below(count())};
    step_about("raft.transfer-to-a-voter", numbered("hand over to node ", to.value()));
    const bool is_free = known.successor == no_node || known.successor == to;
    const bool is_possible = to != NodeId{1} && members().is_voter(to) && is_free;
    REQUIRE(node->transfer(to).is_taken() == is_possible);
    if (!is_possible || known.successor == to) return;
    known.successor = to;
    known.deadline = known.now + node.config().election_ticks_min;
    known.is_successor_told = false;
  }

  void compare() {
    node.pump();
    const bool is_due = known.successor != no_node && !known.is_successor_told &&
                        known.lacking[known.successor] == 0;
    const RuleScope of_transfer("raft.transfer-when-even");
    REQUIRE(node.sent(MessageType::timeout_now).size() == (is_due ? 1U : 0U));
    if (is_due) known.is_successor_told = known.is_given_up = true;
    for (const Message& each : node.sent()) known.sent_at.emplace(each.round, known.now);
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
  check_sequences<M>({&M::tick, &M::hear, &M::hear, &M::read, &M::propose, &M::hand_over}, 10'000,
                     Shrink::numbers);
}
