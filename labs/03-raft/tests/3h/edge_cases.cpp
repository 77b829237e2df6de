// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3h: majorities in many configurations, inputs that arrive while a timer runs, a host that takes
// its Ready late, and memory use.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/raft/pieces.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/quorums.hpp>

#include <patina/raft/raft.hpp>

using namespace testkit;
using namespace testkit::raft;

TEST_CASE("3h.48 In any configuration, a leader's own write counts as one voter's", "[3h.48]") {
  for (const QuorumCase& each : quorum_cases()) {
    step("while entry 2 is being written: " + each.text());
    Solo node = settled_leader(each.config(asynchronous()));
    node.is_written_at_once = false;
    node.propose("x");
    Ready ready = node.ready();
    agree(node, each.answering);
    REQUIRE(commit_of(node) == 1);
    step("the entry is on node 1's disk");
    node.finish(ready);
    REQUIRE(commit_of(node) == (each.is_majority ? 2U : 1U));
  }
}

TEST_CASE("3h.49 Answers without progress neither delay nor hasten a repeated piece", "[3h.49]") {
  Solo node = sending_leader(4);
  const std::vector<Message> first = pieces(node.receive(refuse(3, 5, 5, {1, 0})));
  REQUIRE(first.size() == 1);
  node.sent();
  step("the first piece is lost each time; it is due again every second tick");
  for (int tick = 1; tick <= 6; ++tick) {
    step("tick " + std::to_string(tick) + ": node 3 has 0 bytes, and refuses a heartbeat twice");
    node.tick();
    node.receive(has(3, first[0], 0));
    node.receive(refuse(3, 5, 6, {1, 0}));
    node.receive(refuse(3, 5, 6, {1, 0}));
    REQUIRE(pieces(node.sent()).size() == (tick % 2 == 0 ? 1U : 0U));
  }
}

TEST_CASE("3h.50 Pieces that come again before a snapshot is written start no new transfer",
          "[3h.50]") {
  Solo node = Solo::with(1, 3, asynchronous(), 4, log(1, {1}));
  const auto whole = snapshot({9, 3}, voters_up_to(3), "01234567");
  node.answer(piece(2, 4, *whole, 0, 4));
  step("before the host takes a Ready, the last piece comes twice, and the first one again");
  node.is_written_at_once = false;
  for (const std::uint64_t offset : {4, 4, 0}) node.receive(piece(2, 4, *whole, offset, 4));
  Ready ready = node.ready();
  CHECK(node.sent().empty());
  step("the Ready is on disk");
  node.finish(ready);
  REQUIRE(node.installed != nullptr);
  CHECK(node.installed->data == whole->data);
  CHECK(node.sent(MessageType::append_response).size() == 3);
}

// The test builds the Readies itself, because take_ready and its memory use belong to task 3c.
TEST_CASE("3h.51 Written Readies and the pieces of complete snapshots keep no memory", "[3h.51]") {
  patina::raft::State state(
      {.id = NodeId{1}, .configuration = voters_up_to(3), .features = asynchronous()});
  state.current_term = Term{1};
  state.writes.begin(Term{1}, Index{0});
  check_no_growth("hand out a Ready, and confirm the one before it", [&](std::uint64_t i) {
    Ready ready;
    ready.number = i + 1;
    ready.append = {Index{1}, Index{0}};
    patina::raft::on_ready_taken(state, ready);
    if (i > 0) patina::raft::on_written(state, i);
  });
  check_no_growth("collect a snapshot of two pieces", [&](std::uint64_t i) {
    const auto whole = snapshot({i + 1, 1}, voters_up_to(3), "01234567");
    REQUIRE_FALSE(patina::raft::on_chunk(state, piece(2, 1, *whole, 0, 4)).has_value());
    REQUIRE(patina::raft::on_chunk(state, piece(2, 1, *whole, 4, 4)).has_value());
    state.outbox = {};
  });
}
