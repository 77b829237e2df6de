// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3h: when a leader sends a piece again, and when a transfer ends.
#include <testkit/catch.hpp>
#include <testkit/raft/pieces.hpp>
#include <testkit/raft/print.hpp>

#include <cstdint>
#include <vector>

using namespace testkit;
using namespace testkit::raft;

namespace {

const std::vector<Message> no_messages;

// Returns a leader like that of sending_leader(4), but in a cluster of five voters, and with a
// heartbeat every third tick. Nodes 2 and 5 have the whole log.
Solo leader_of_five() {
  Config config = sending_leader(4).config();
  config.configuration = voters_up_to(5);
  config.heartbeat_ticks = 3;
  Restored restored;
  restored.hard_state.term = Term{4};
  restored.entries = log(1, {1, 1, 2, 2, 3});
  Solo node(config, restored);
  node.become_leader();
  for (const std::uint64_t peer : {2, 5}) node.receive(accept(peer, 5, 6));
  node->compact(Index{6}, Bytes("0123456789"));
  node.pump();
  return node;
}

Message piece_for(Solo& node, const Message& answer) {
  const std::vector<Message> sent = pieces(node.receive(answer));
  REQUIRE(sent.size() == 1);
  return sent.front();
}

}  // namespace

TEST_CASE("3h.42 A piece is repeated no sooner than 2 * heartbeat_ticks after this piece was sent",
          "[3h.42]") {
  Solo node = leader_of_five();
  const Message first = piece_for(node, refuse(3, 5, 5, {1, 0}));
  step(
      "heartbeat_ticks is 3; the first piece is answered after four ticks, and the second is sent");
  node.tick(4);
  piece_for(node, has(3, first, 4));
  step("five ticks later node 3 refuses a heartbeat");
  node.tick(5);
  CHECK(pieces(node.receive(refuse(3, 5, 6, {1, 0}))) == no_messages);
  step("after the sixth tick it refuses another one");
  node.tick();
  CHECK(piece_for(node, refuse(3, 5, 6, {1, 0})).offset == 4);
}

TEST_CASE(
    "3h.43 An answer without progress sends nothing, and the next answer to the piece still counts",
    "[3h.43]") {
  Solo node = leader_of_five();
  const Message second = piece_for(node, has(3, piece_for(node, refuse(3, 5, 5, {1, 0})), 4));
  step("the piece at offset 4 is answered with 4 bytes, as many as before");
  CHECK(pieces(node.receive(has(3, second, 4))) == no_messages);
  step("then it is answered with 8 bytes");
  CHECK(piece_for(node, has(3, second, 8)).offset == 8);
}

TEST_CASE("3h.44 Transfers to two peers go on side by side, each at its own offset", "[3h.44]") {
  Solo node = leader_of_five();
  step("nodes 3 and 4 both get their first piece; then node 3 answers two pieces");
  const Message to_three = piece_for(node, refuse(3, 5, 5, {1, 0}));
  const Message to_four = piece_for(node, refuse(4, 5, 5, {1, 0}));
  CHECK(piece_for(node, has(3, piece_for(node, has(3, to_three, 4)), 8)).offset == 8);
  step("node 4 answers its first piece, although the leader has begun newer rounds since");
  const Message next = piece_for(node, has(4, to_four, 4));
  CHECK(next.to == NodeId{4});
  CHECK(next.offset == 4);
}

TEST_CASE(
    "3h.45 A transfer ends when the peer agrees up to the snapshot's index or beyond, and not "
    "before",
    "[3h.45]") {
  Solo node = leader_of_five();
  node.propose("x");
  node.propose("y");
  const Message first = piece_for(node, refuse(3, 5, 5, {1, 0}));
  step("a snapshot of entry 6 is on its way; a late answer agrees up to entry 5");
  node.receive(accept(3, 5, 5));
  CHECK(piece_for(node, has(3, first, 4)).offset == 4);
  step("the leader compacts up to entry 8, and node 3 agrees up to entry 7");
  for (const std::uint64_t peer : {2, 5}) node.receive(accept(peer, 5, 8));
  node->compact(Index{8}, Bytes("a newer one"));
  const Message newer = piece_for(node, accept(3, 5, 7));
  CHECK(newer.snapshot->index == Index{8});
  CHECK(newer.offset == 0);
}

TEST_CASE(
    "3h.46 A newer leader's snapshot replaces the collected one even if its index is lower; an "
    "older one is ignored",
    "[3h.46]") {
  Solo node = Solo::with(1, 3, asynchronous(), 4, log(1, {1}));
  const auto low = snapshot({7, 3}, voters_up_to(3), "abcdefghij");
  node.answer(piece(2, 4, *snapshot({9, 3}, voters_up_to(3), "0123456789"), 0, 8));
  step("a snapshot of entry 9 is being collected; a late piece of the same leader is of entry 7");
  CHECK(node.receive(piece(2, 4, *low, 0, 4)) == no_messages);
  step("the leader of term 5 sends that snapshot of entry 7");
  const Message reply = node.answer(piece(3, 5, *low, 0, 4));
  CHECK(reply.log_index == Index{7});
  CHECK(reply.offset == 4);
}
