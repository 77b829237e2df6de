// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Your tests of 3d. Each needs a title of its own, and a tag of its own: [3d.my7], [3d.my-idea].
//
// A KvLog hands commands to the state machine as entries, and returns its answers
// (testkit/raft/kv_words.hpp). A command has its client and its number.
//
// A Solo is one node, and the test plays all the others (testkit/raft/solo.hpp).
// testkit/raft/messages.hpp makes their messages.
#include <testkit/catch.hpp>
#include <testkit/raft/kv_words.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/solo.hpp>

#include <patina/kv/kv_machine.hpp>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::features_up_to;

TEST_CASE("A command that arrives twice is done once", "[3d.my1]") {
  patina::kv::KvMachine machine;
  kv::KvLog apply(machine);
  const auto client = apply.open();
  CHECK(apply(kv::append(client, 1, "x", "a")) == kv::done());
  step("the client repeats its command number 1");
  CHECK(apply(kv::append(client, 1, "x", "a")) == kv::done());
  CHECK(apply(kv::get(client, 2, "x")) == kv::done("a"));
}

TEST_CASE("A follower with an empty log installs a snapshot", "[3d.my2]") {
  Solo node(2, 3, features_up_to('d'));
  step("node 1, the leader of term 2, sends the state after entry 5:1");
  CHECK(node.answer(install(1, 2, snapshot({5, 1}, voters_up_to(3), "state"))).is_granted);
  CHECK(node.status().snapshot_index == Index{5});
  CHECK(node.installed != nullptr);
}
