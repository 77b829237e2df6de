// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 3d in this file. Give each test a unique title and a unique tag, such as
// [3d.my7] or [3d.my-idea].
//
// A KvLog applies commands to the state machine as log entries, and returns the machine's answers
// (testkit/raft/kv_words.hpp). Each command carries a client id and a sequence number.
//
// A Solo is one node, and the test acts as all the other nodes (testkit/raft/solo.hpp). The
// functions in testkit/raft/messages.hpp build the messages that those nodes send.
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
