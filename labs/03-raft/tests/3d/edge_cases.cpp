// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3d: a node gets a second snapshot before the host has taken the Ready with the first snapshot.
#include <testkit/catch.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/solo.hpp>

using namespace testkit;
using namespace testkit::raft;

namespace {

Solo with_busy_host() {
  step("a new follower has applied three entries, and its host is busy from now on");
  Solo node(1, 3, patina::raft::features_up_to('d'));
  node.answer(append(2, 1, {}, log(1, {1, 1, 1}), 3));
  node.is_written_at_once = false;
  return node;
}

void receive_snapshot(Solo& node, std::uint64_t index) {
  step("the leader's snapshot of entry " + std::to_string(index) + " arrives");
  node.receive(install(2, 1, snapshot({index, 1}, voters_up_to(3), "state")));
}

void compact_up_to(Solo& node, std::uint64_t index) {
  step("the host compacts up to entry " + std::to_string(index));
  node->compact(Index{index}, Bytes("state"));
}

void expect_ready_with(Solo& node, std::uint64_t index, bool is_install) {
  step("only now the host takes a Ready");
  const Ready ready = node.ready();
  REQUIRE(ready.snapshot != nullptr);
  REQUIRE(ready.snapshot->index == Index{index});
  REQUIRE(ready.is_install == is_install);
}

}  // namespace

TEST_CASE("3d.64 Of two snapshots that arrive before a Ready, the newer is installed", "[3d.64]") {
  for (const std::uint64_t second : {7, 5, 9}) {
    Solo node = with_busy_host();
    receive_snapshot(node, 7);
    receive_snapshot(node, second);
    expect_ready_with(node, std::max<std::uint64_t>(7, second), true);
  }
}

TEST_CASE("3d.65 Of two compactions before a Ready, the newer is stored", "[3d.65]") {
  for (const std::uint64_t second : {2, 1, 3}) {
    Solo node = with_busy_host();
    compact_up_to(node, 2);
    compact_up_to(node, second);
    expect_ready_with(node, std::max<std::uint64_t>(2, second), false);
  }
}

TEST_CASE("3d.66 A compaction just before or after an install does not cancel it", "[3d.66]") {
  Solo node = with_busy_host();
  compact_up_to(node, 2);
  receive_snapshot(node, 7);
  compact_up_to(node, 3);
  expect_ready_with(node, 7, true);
}
