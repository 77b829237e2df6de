// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests that a cluster with a single voter still answers the reads that it has to delay. These
// tests give no points, because the reference solutions of earlier releases fail them.
#include <catch2/catch.hpp>

#include <testkit/raft/reading.hpp>

TEST_CASE("The only voter answers a read that came before its no-op was on disk") {
  testkit::raft::Solo node(1, 1, testkit::raft::reading());
  node.is_written_at_once = false;
  node.tick_until(patina::raft::Role::leader);
  node->read_index(1);
  node.is_written_at_once = true;
  node.pump();
  CHECK(node.reads.size() == 1);
}

TEST_CASE("The only voter answers all reads that came between a commit and its application") {
  testkit::raft::Solo node(1, 1, testkit::raft::reading());
  node.tick_until(patina::raft::Role::leader);
  node.is_written_at_once = false;
  node.propose("x");
  patina::raft::Ready written = node.ready();
  node.finish(written);
  node->read_index(1);
  node->read_index(2);
  node.is_written_at_once = true;
  node.pump();
  CHECK(node.reads.size() == 2);
}
