// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3g: a leader's flow control for each peer, over a network that loses, duplicates and reorders.
#include <testkit/catch.hpp>
#include <testkit/raft/drawn_cluster.hpp>
#include <testkit/raft/flowing.hpp>
#include <testkit/raft/peer_flow.hpp>
#include <testkit/raft/print.hpp>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using namespace testkit::raft;

namespace {

Config draw_limits(Dice& dice) {
  Config config = draw_voter(dice, 3, flowing());
  config.inflight_messages_max = dice.one_in(10) ? 0 : 1 + dice.below(5);
  config.inflight_bytes_max = dice.one_in(8) ? UINT64_MAX : 16 - dice.below(17);
  config.message_entries_max = dice.one_in(8) ? UINT32_MAX : 1 + dice.below(4);
  config.message_bytes_max = dice.one_in(8) ? UINT64_MAX : 8 - dice.below(9);
  config.tells_commit_at_once = !dice.one_in(4);
  step(numbered("a window holds ", config.inflight_messages_max) +
       numbered(" messages and ", config.inflight_bytes_max) +
       numbered(" bytes, and a message ", config.message_entries_max) +
       numbered(" entries and ", config.message_bytes_max) + " bytes");
  return config;
}

struct FlowModel {
  Solo node;
  std::map<NodeId, PeerFlow> peers;

  explicit FlowModel(Dice& dice) : node(draw_limits(dice)) { elect(dice); }

  void count(std::string_view operation) const {
    for (const auto& [id, peer] : peers) flow_reach.count(operation, peer.kinds(node));
  }

  void elect(Dice& dice) {
    const Index last = node.glance().last.index;
    peers.clear();
    for (const NodeId id : others_of(node.config().configuration, node.config().id)) {
      const std::uint64_t has = last.value() - dice.size(last.value());
      if (last > Index{}) step("node " + to_string(id) + numbered(" has the log up to ", has));
      peers.emplace(id, PeerFlow{{id.value(), has}, last + 1});
    }
    step("the node is elected");
    win_next_election(node);
    post_all(true);
    for (const auto& [id, peer] : peers)
      check(peer.is_probe_out, "raft.probe", "a new leader sends a probe to node " + to_string(id));
  }

  void depose(Dice& dice) {
    if (!dice.one_in(4)) return;
    count("depose");
    const Glance now = node.glance();
    const std::vector terms(dice.size(6), now.term.value() + 1);
    step(numbered("another leader appends entries: ", terms.size()));
    hear_new_leader(node, now.last.index, log(now.last.index.value() + 1, terms), now.commit);
    elect(dice);
  }

  void propose(Dice& dice) {
    std::vector<Bytes> commands(dice.one_in(3) ? 2 + dice.below(4) : 1);
    std::string sizes;
    for (Bytes& command : commands) {
      command = Bytes(std::string(dice.size(10), 'x'));
      sizes += numbered(" ", command.size());
    }
    count("propose");
    step("propose commands with these numbers of bytes:" + sizes);
    node->propose(commands);
  }

  // The contract: "Always send a heartbeat, without entries if none may be sent."
  void beat(Dice&) {
    count("a heartbeat");
    step("a heartbeat is due");
    node.tick();
    for (auto& [id, peer] : peers) {
      const std::vector<Message> sent = node.sent_to(id.value());
      check(!sent.empty(), "raft.window",
            "node " + to_string(id) + " gets a message with each heartbeat");
      for (const Message& each : sent) peer.post(node, each, true);
    }
  }

  void compact(Dice& dice) {
    const Glance now = node.glance();
    if (now.applied == now.base.index) return;
    const Index index = now.applied - dice.size(now.applied - now.base.index - 1);
    count("compact");
    step("the leader compacts up to entry " + to_string(index));
    node->compact(index, Bytes("state"));
    if (dice.one_in(2)) repeat_refusals(dice);
  }

  void repeat_refusals(Dice& dice) {
    for (auto& [id, peer] : peers)
      if (!peer.refusals.empty()) arrive(peer, draw_one(dice, peer.refusals));
  }

  void arrive(PeerFlow& peer, const Message& it) {
    if (it.type == MessageType::append_response) {
      if (it.is_granted) peer.take_agreement(node, it);
      // After a rejection, the code of task 3b may probe with a message that has no entries.
      post_all(!it.is_granted && peer.take_refusal(node, it));
      return;
    }
    step("deliver " + describe(it));
    Follower& follower = peer.follower;
    if (it.snapshot != nullptr) follower.has = std::max(follower.has, it.snapshot->index.value());
    peer.network.push_back(it.snapshot != nullptr
                               ? accept(follower.id, it.term.value(), follower.has)
                               : follower.answer_to(it));
    peer.network.back().to = it.from;
    if (!peer.network.back().is_granted) peer.refusals.push_back(peer.network.back());
  }

  PeerFlow& draw_peer(Dice& dice) {
    return std::next(peers.begin(), static_cast<std::ptrdiff_t>(dice.below(peers.size())))->second;
  }

  // The message may overtake others, and a copy may stay in the network.
  void deliver(Dice& dice) {
    PeerFlow& peer = draw_peer(dice);
    if (peer.network.empty()) return;
    const auto age = static_cast<std::ptrdiff_t>(dice.size(peer.network.size() - 1));
    const auto at = peer.network.end() - 1 - age;
    const Message it = *at;
    if (!dice.one_in(4)) peer.network.erase(at);
    arrive(peer, it);
  }

  // Delivers the newest message, then the response to it, and so on.
  void converse(Dice& dice) {
    PeerFlow& peer = draw_peer(dice);
    for (std::size_t left = 2 + dice.below(5); left > 0 && !peer.network.empty(); --left) {
      const Message it = peer.network.back();
      peer.network.pop_back();
      arrive(peer, it);
    }
  }

  void post_all(bool is_heartbeat) {
    node.pump();
    for (const Message& each : node.sent()) peers.at(each.to).post(node, each, is_heartbeat);
    for (const auto& [id, peer] : peers) peer.check_no_room_is_left(node);
  }

  void compare() { post_all(false); }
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
  check_sequences<M>({&M::propose, &M::propose, &M::deliver, &M::deliver, &M::converse,
                      &M::converse, &M::repeat_refusals, &M::beat, &M::compact, &M::depose},
                     25'000, Shrink::numbers);
}
