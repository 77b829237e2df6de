// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3b: random sequences of inputs to a follower and to a leader, and what they cost.
#include <testkit/catch.hpp>
#include <testkit/raft/counted_node.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/reading.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>
#include <testkit/work.hpp>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::features_up_to;
using Terms = std::vector<std::uint64_t>;

TEST_CASE("3b.65 A short message with a higher commit does not lower commit_index", "[3b.65]") {
  Solo node(2, 3, features_up_to('b'));
  step("entries up to 3 are committed");
  node.answer(append(1, 1, {}, log(1, {1, 1, 1, 1}), 3));
  step("a message that ends at entry 1 says that the leader has committed 4");
  node.answer(append(1, 1, {1, 1}, {}, 4));
  CHECK(node.glance().commit == Index{3});
}

struct FollowerModel {
  Solo node{2, 3, features_up_to('b')};
  Terms leading = {0}, own = {0};  // both logs, by index
  std::uint64_t term = 1, leader_commit = 0, commit = 0;

  void grow(Dice& dice) {
    leading.insert(leading.end(), dice.size(leading.size() < 500 ? 300 : 1), term);
    if (dice.one_in(4)) leader_commit += dice.size(leading.size() - 1 - leader_commit);
    step(numbered("the leader's log grows up to ", leading.size() - 1));
  }
  void change_leader(Dice& dice) {
    leading.resize(leading.size() - dice.size(leading.size() - 1 - leader_commit));
    step(numbered("term ", ++term) + numbered(" begins after entry ", leading.size() - 1));
  }
  void receive(Dice& dice) {
    const std::size_t common = std::ranges::mismatch(own, leading).in1 - own.begin() - 1;
    const auto after = dice.one_in(4) ? dice.below(leading.size()) : common - dice.size(common);
    const std::size_t last = after + dice.size(leading.size() - 1 - after);
    const std::uint64_t told = leader_commit - dice.size(leader_commit);
    step(numbered("receive ", last - after) + numbered(" entries after ", after) +
         numbered(", with commit ", told));
    const Terms terms(leading.data() + after + 1, leading.data() + last + 1);
    const Message reply =
        node.answer(append(1, term, {after, leading[after]}, log(after + 1, terms), told));
    const RuleScope of_check("raft.log-consistency");
    REQUIRE(reply.is_granted == (after <= common));
    const RuleScope of_index("raft.message-bounds");
    REQUIRE(reply.log_index == Index{reply.is_granted ? last : after});
    if (!reply.is_granted) return;
    if (last > common) own.assign(leading.data(), leading.data() + last + 1);
    commit = std::max(commit, std::min<std::uint64_t>(told, last));
  }
  void compare() {
    REQUIRE(node.glance().last == At{own.size() - 1, own.back()}.entry());
    const RuleScope of_commit("raft.applied-once");
    check(node.glance().commit <= Index{commit}, "raft.message-bounds",
          "it commits no more than a message covers, and its leader has committed");
    REQUIRE(node.glance().commit == Index{commit});
    for (const Entry& each : node.applied)
      check(each.term == Term{leading.at(each.index.value())}, "it applies the leader's entries");
    forget(node);
  }
};

TEST_CASE("3b.66 In any sequence of messages, a follower keeps all that agrees", "[3b.66]") {
  using M = FollowerModel;
  check_sequences<M>({&M::grow, &M::change_leader, &M::receive, &M::receive}, 2500,
                     Shrink::numbers);
}

struct LeaderModel {
  Solo node;
  std::deque<Message> network;
  std::map<NodeId, Index> held, confirmed;  // by each follower

  static Config drawn_config(Dice& dice) {
    const std::uint64_t count = 2 + dice.size(7);
    Config config{.id = NodeId{1}, .configuration = voters_up_to(count), .features = {true}};
    config.message_entries_max = 1 + dice.size(300);
    config.message_bytes_max = dice.size(10'000);
    config.tells_commit_at_once = dice.one_in(2);
    step(numbered("lead ", count) + numbered(" voters; limits: ", config.message_entries_max) +
         numbered(" entries, ", config.message_bytes_max) + " bytes");
    return config;
  }
  explicit LeaderModel(Dice& dice) : node(drawn_config(dice)) { node.become_leader(); }
  void propose(Dice& dice) {
    const Bytes command(std::string(dice.size(20), 'x'));
    const std::vector commands(1 + dice.size(last_of(node) < 20 ? 100 : 0), command);
    step(numbered("propose commands: ", commands.size()));
    const Index last = node.glance().last.index + commands.size();
    REQUIRE(node->propose(commands).last == last);
  }
  void deliver(const Message& it) {
    if (it.to == NodeId{1}) {
      if (it.is_granted) confirmed[it.from] = std::max(confirmed[it.from], it.log_index);
      return node->step(it);
    }
    Index& end = held[it.to];
    const Index last = it.log_index + it.entries.size();
    if (it.log_index <= end) end = std::max(end, last);
    const Message refusal = refuse(it.to.value(), 1, it.log_index.value(), {end.value() + 1, 0});
    network.push_back(
        to_node(node, last <= end ? accept(it.to.value(), 1, last.value()) : refusal));
  }
  void disturb(Dice& dice) {
    if (network.empty()) return;
    const auto at = network.begin() + static_cast<std::ptrdiff_t>(dice.below(network.size()));
    const Message it = *at;
    const std::size_t fate = dice.below(6);
    step((fate == 1 ? "lose " : fate == 2 ? "deliver a copy of " : "deliver ") + describe(it));
    if (fate != 2) network.erase(at);
    if (fate != 1) deliver(it);
  }
  void heal(Dice& dice) {
    if (network.empty() || !dice.one_in(3)) return;
    step("three heartbeats, and all messages arrive");
    for (int beat = 0, left = 100'000; beat < 3; ++beat) {
      node.tick();
      for (compare(); !network.empty() && --left > 0; compare()) {
        deliver(network.front());
        network.pop_front();
      }
    }
    for (const auto& peer : node.status().peers) REQUIRE(held[peer.id] == Index{last_of(node)});
  }
  void compare() {
    node.pump();
    for (Message& it : node.sent()) {
      std::size_t bytes = 0;
      for (const Entry& each : it.entries) bytes += each.data.size();
      check(it.entries.size() <= 1 || (it.entries.size() <= node.config().message_entries_max &&
                                       bytes <= node.config().message_bytes_max),
            "raft.few-messages", "a message keeps its limits");
      network.push_back(std::move(it));
    }
    const auto has_majority = [&](Index index) {
      return node.config().configuration.agrees(
          [&](NodeId peer) { return peer == NodeId{1} || confirmed[peer] >= index; });
    };
    check(has_majority(node.glance().commit) && !has_majority(node.glance().commit + 1),
          "raft.commit-majority",
          "commit_index is the highest index that a majority has confirmed");
    forget(node);
  }
};

TEST_CASE("3b.67 With any limits and any faults, a leader commits and repairs", "[3b.67]") {
  using M = LeaderModel;
  check_sequences<M>({&M::propose, &M::disturb, &M::disturb, &M::heal}, 2000, Shrink::numbers);
}

TEST_CASE("3b.68 Replication does not get slower with a longer log", "[3b.68]") {
  check_work([](Meter& meter) {
    Solo node = counted_node(features_up_to('b'));
    const std::uint64_t size = meter.size();
    meter.each("append an entry", [&](std::uint64_t i) {
      node->step(to_node(node, append(2, 1, {i, i == 0 ? 0U : 1U}, log(i + 1, {1}))));
    });
    const Message whole = to_node(node, append(2, 2, {}, log(1, Terms(size, 2))));
    meter.all("replace all entries", [&] { node->step(whole); });
    node.become_leader();
    const Bytes command("x");
    meter.each("propose", [&](int) { node->propose({&command, 1}); });
    meter.each("an answer about an entry of an earlier term",
               [&](int i) { node->step(to_node(node, accept(3, 3, 1 + i))); });
    meter.each("an answer", [&](int i) { node->step(to_node(node, accept(2, 3, size + 2 + i))); });
    meter.each("send a heartbeat", [&](int) { node->tick(); });
  });
}
