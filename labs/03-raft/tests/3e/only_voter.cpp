// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3e: reads that have to wait at a leader that is the only voter, and so never gets an echo.
#include <testkit/catch.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/reading.hpp>
#include <testkit/raft/solo.hpp>

using namespace testkit;
using namespace testkit::raft;

TEST_CASE("3e.60 The only voter answers a read that came before its no-op was on disk", "[3e.60]") {
  Solo node(1, 1, reading());
  step("the only voter is elected, and a read comes while its disk is still busy");
  node.is_written_at_once = false;
  node.tick_until(Role::leader);
  node->read_index(1);
  step("the no-op is written, committed and applied");
  node.is_written_at_once = true;
  node.pump();
  CHECK(node.reads.size() == 1);
}

TEST_CASE("3e.61 The only voter answers all reads that came between a commit and its application",
          "[3e.61]") {
  Solo node(1, 1, reading());
  node.tick_until(Role::leader);
  step("a command is committed, and two reads come before it is applied");
  node.is_written_at_once = false;
  node.propose("x");
  Ready written = node.ready();
  node.finish(written);
  node->read_index(1);
  node->read_index(2);
  step("the command is applied");
  node.is_written_at_once = true;
  node.pump();
  CHECK(node.reads.size() == 2);
}
