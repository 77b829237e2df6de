// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3i: inputs that arrive during a leadership transfer, a host that takes its Ready late, and memory
// use.
#include <testkit/catch.hpp>
#include <testkit/growth.hpp>
#include <testkit/raft/leasing.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/quorums.hpp>

using namespace testkit;
using namespace testkit::raft;

TEST_CASE("3i.38 Neither the successor's answers nor timeout_now extend a transfer", "[3i.38]") {
  Solo node = leasing_leader(3);
  for (int i = 0; i < 5; ++i) node.propose("x");
  step("hand over to node 3, which lacks five entries, gets one a tick, and never stands");
  REQUIRE(node->transfer(NodeId{3}).is_taken());
  for (std::uint64_t tick = 0; tick < node.config().election_ticks_min; ++tick) {
    node.receive(accept(3, 1, std::min(1 + tick, last_of(node))));
    REQUIRE(node.propose("y").refusal == patina::raft::Refusal::transferring);
    node.tick();
  }
  step("election_ticks_min ticks have passed since the request");
  CHECK(node.propose("y").is_taken());
}

TEST_CASE("3i.39 Reads by lease that come before the next Ready each get an answer", "[3i.39]") {
  Solo node = leasing_leader(3);
  step("three reads come, two with the same context; then the host takes a Ready");
  for (const std::uint64_t context : {1, 1, 2}) node->read_index(context);
  node.pump();
  CHECK(node.reads.size() == 3);
}

TEST_CASE("3i.40 A lease keeps no memory for old rounds and reads, echoed or not", "[3i.40]") {
  Solo node = leasing_leader(3);
  check_no_growth("a heartbeat, the echo of one of two peers, and a read", [&](int) {
    node.tick();
    agree(node, {2});
    reads_at_once(node);
    node.reads.clear();
    node.sent();
  });
  Solo alone = settled_leader(leasing_config(1));
  check_no_growth("a heartbeat of the only voter, which nobody echoes", [&](int) { alone.tick(); });
}
