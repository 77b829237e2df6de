// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 3b in this file. Give each test a unique title and a unique tag, such as
// [3b.my7] or [3b.my-idea].
//
// A Solo is one node, and the test acts as all the other nodes (testkit/raft/solo.hpp). The
// functions in testkit/raft/messages.hpp build the messages that those nodes send. A position is
// {index, term}, and log(2, {1, 3}) is two entries from index 2 on, of the terms 1 and 3.
#include <testkit/catch.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/solo.hpp>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::features_up_to;

TEST_CASE("A follower appends what follows its last entry", "[3b.my1]") {
  Solo node = Solo::with(2, 3, features_up_to('b'), 1, log(1, {1}));
  step("node 1, the leader of term 2, sends one entry after 1:1");
  CHECK(node.answer(append(1, 2, {1, 1}, log(2, {2}))).is_granted);
  CHECK(node.entries() == log(1, {1, 2}));
}

TEST_CASE("A leader commits what a majority has", "[3b.my2]") {
  Solo node(1, 3, features_up_to('b'));
  node.become_leader();
  node.propose("x");
  const Index last = node.status().last.index;
  CHECK(node.status().commit < last);
  step("node 2 confirms the whole log");
  node.receive(accept(2, node.term().value(), last.value()));
  CHECK(node.status().commit == last);
}
