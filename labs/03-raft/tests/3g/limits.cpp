// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3g: a window at its limits.
#include <testkit/catch.hpp>
#include <testkit/raft/flowing.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/rule.hpp>
#include <testkit/sequences.hpp>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using namespace testkit::raft;

namespace {

const std::vector<Message> no_messages;

Config drawn_limits(Dice& dice) {
  Config config = narrow(1 + dice.below(4));
  config.inflight_bytes_max = 12 - dice.below(12);
  config.message_entries_max = 1 + dice.below(4);
  config.message_bytes_max = 8 - dice.below(8);
  step(numbered("a window holds ", config.inflight_messages_max) +
       numbered(" messages and ", config.inflight_bytes_max) +
       numbered(" bytes, and a message ", config.message_entries_max) +
       numbered(" entries and ", config.message_bytes_max) + " bytes");
  return config;
}

// The leader's flow to node 2, over a network that loses, repeats and reorders messages.
struct FlowModel {
  struct Batch {
    Index last;
    std::uint64_t bytes = 0;
  };
  Solo node;
  Follower two{2, 1};
  std::deque<Message> network;
  std::deque<Batch> window;
  Index match{1};
  Index next{2};
  bool is_replicating = true;
  bool is_probe_out = false;
  bool may_probe_again = false;  // 3b may have ended the probe at a late agreement

  explicit FlowModel(Dice& dice) : node(flowing_leader(drawn_limits(dice))) {}

  void propose(Dice& dice) {
    const std::size_t bytes = dice.size(10);
    step(numbered("propose a command of ", bytes) + " bytes");
    node.propose(std::string(bytes, 'x'));
  }

  void beat(Dice&) {
    step("a heartbeat is due");
    node.tick();
    const std::vector<Message> sent = node.sent_to(2);
    REQUIRE_FALSE(sent.empty());
    for (const Message& each : sent) post(each);
  }

  void compact(Dice& dice) {
    if (!dice.one_in(4)) return;
    const Index last = node.glance().last.index;
    step("node 3 acknowledges all entries, and the leader compacts them");
    node.receive(accept(3, 1, last.value()));
    compare();
    node->compact(last, Bytes("state"));
  }

  void deliver(Dice& dice) {
    if (network.empty()) return;
    const auto at = network.end() - 1 - static_cast<std::ptrdiff_t>(dice.size(network.size() - 1));
    const Message it = *at;
    if (!dice.one_in(6)) network.erase(at);
    if (it.type == MessageType::append_response) return take_answer(it);
    step("deliver " + describe(it));
    if (it.snapshot != nullptr) two.has = std::max(two.has, it.snapshot->index.value());
    network.push_back(it.snapshot != nullptr ? accept(2, 1, two.has) : two.answer_to(it));
    network.back().to = NodeId{1};
  }

  void take_answer(const Message& reply) {
    const Index index = reply.log_index;
    if (!reply.is_granted && index >= next) return;  // the contract leaves this refusal open
    if (!reply.is_granted && may_probe_again && index + 1 != next) return;  // and this one
    step("deliver " + describe(reply));
    node.receive(reply);
    if (reply.is_granted) {
      while (!window.empty() && window.front().last <= index) window.pop_front();
      match = std::max(match, index);
      may_probe_again = is_probe_out && index + 1 < next;
      if (index + 1 < next) return;
      next = index + 1;
      is_replicating = true;
      is_probe_out = false;
    } else if (index > match && (!is_probe_out || index + 1 == next)) {
      begin_probing(node.status().peers.front().next_index);  // 3b chooses the place
    }
  }

  void begin_probing(Index from) {
    window.clear();
    next = from;
    is_replicating = is_probe_out = may_probe_again = false;
  }

  bool fits(std::uint64_t bytes) const {
    for (const Batch& each : window) bytes += each.bytes;
    return window.empty() || (window.size() < node.config().inflight_messages_max &&
                              bytes <= node.config().inflight_bytes_max);
  }

  Batch fullest() {
    const Index end =
        std::min(node.glance().last.index, next + node.config().message_entries_max - 1);
    Batch batch{next, node->entry(next).data.size()};
    while (batch.last < end) {
      const std::uint64_t bytes = batch.bytes + node->entry(batch.last + 1).data.size();
      if (bytes > node.config().message_bytes_max) break;
      batch = {batch.last + 1, bytes};
    }
    return batch;
  }

  void post(const Message& sent) {
    network.push_back(sent);
    if (sent.snapshot != nullptr) {
      begin_probing(sent.snapshot->index + 1);
      is_probe_out = true;
      return;
    }
    step_about("raft.pipeline", "the leader sends " + describe(sent));
    REQUIRE(sent.log_index + 1 == next);
    if (sent.entries.empty()) return;
    const RuleScope of_probe("raft.probe");
    if (!std::exchange(may_probe_again, false)) REQUIRE_FALSE(is_probe_out);
    is_probe_out = !is_replicating;
    if (is_probe_out) return;
    const RuleScope of_room("raft.window");
    REQUIRE(fits(bytes_of(sent)));
    const RuleScope of_size("raft.full-messages");
    if (fits(fullest().bytes)) REQUIRE(sent.entries.back().index == fullest().last);
    window.push_back({sent.entries.back().index, bytes_of(sent)});
    next = window.back().last + 1;
  }

  void compare() {
    node.pump();
    for (const Message& each : for_node(node.sent(), 2)) post(each);
    const Glance now = node.glance();
    if (!is_replicating || next <= now.base.index || next > now.last.index) return;
    check(!fits(fullest().bytes), "raft.pipeline",
          "node 2 is in replicate, so entries wait only if its window has no room for them");
  }
};

}  // namespace

TEST_CASE("3g.28 Whichever messages are lost or late, a window is filled exactly up to its limits",
          "[3g.28]") {
  Config config = narrow(256);
  config.inflight_bytes_max = 100;
  Solo node = flowing_leader(config);
  step("with a limit of 100 bytes, one message has two commands of 30 bytes, and the next one 40");
  const std::vector<Bytes> two(2, Bytes(std::string(30, 'x')));
  node->propose(two);
  node.propose(std::string(40, 'y'));
  CHECK(entries_in(node.sent_to(2)) == 3);
  step("one more byte has to wait");
  node.propose("z");
  CHECK(entries_in(node.sent_to(2)) == 0);
  using M = FlowModel;
  check_sequences<M>({&M::propose, &M::deliver, &M::deliver, &M::beat, &M::compact}, 10'000,
                     Shrink::numbers);
}

TEST_CASE("3g.29 One message may go into an empty window even if inflight_messages_max is 0",
          "[3g.29]") {
  Solo node = flowing_leader(narrow(0));
  step("propose two commands");
  node.propose("x");
  node.propose("y");
  CHECK(entries_in(node.sent_to(2)) == 1);
}

TEST_CASE("3g.30 A refusal at match_index is out of date, and leaves a full window full",
          "[3g.30]") {
  Solo node = flowing_leader(narrow(2));
  for (int i = 0; i < 6; ++i) node.propose("x");
  node.receive(accept(2, 1, 2));
  node.sent();
  step("match_index is 2 and the window is full; a refusal is about entry 2");
  node.receive(refuse(2, 1, 2, {1, 0}));
  node.propose("y");
  CHECK(entries_in(node.sent_to(2)) == 0);
}

TEST_CASE(
    "3g.31 A new commit_index costs no message to a peer with messages in flight, and one at most "
    "to others",
    "[3g.31]") {
  Solo node = flowing_leader(narrow(256));
  node.propose("x");
  node.sent();
  step("node 3 acknowledges a command, which commits it; the message to node 2 is still in flight");
  node.receive(accept(3, 1, 2));
  REQUIRE(node.glance().commit == Index{2});
  CHECK(node.sent_to(2) == no_messages);
  CHECK(node.sent_to(3).size() <= 1);
  step("the acknowledgement arrives again");
  CHECK(node.receive(accept(3, 1, 2)) == no_messages);
  for (const bool is_snapshot : {false, true}) {
    step(is_snapshot ? "another leader has sent node 2 a snapshot, and has no answer yet"
                     : "another leader has sent node 2 a probe, and has no answer yet");
    Solo other(narrow(256));
    other.become_leader();
    other.receive(accept(3, 1, 1));
    if (is_snapshot) other->compact(Index{1}, Bytes("state"));
    other.tick();
    other.sent();
    step("node 3 acknowledges a command, which commits it");
    other.propose("x");
    other.receive(accept(3, 1, 2));
    const std::vector<Message> news = other.sent_to(2);
    CHECK(news.size() <= 1);
    CHECK(entries_in(news) == 0);
  }
}
