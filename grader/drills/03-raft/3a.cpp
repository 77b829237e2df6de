// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 3a in this file. Give each test a unique title and a unique tag, such as
// [3a.my7] or [3a.my-idea].
//
// A Solo is one node, and the test acts as all the other nodes (testkit/raft/solo.hpp). The
// functions in testkit/raft/messages.hpp build the messages that those nodes send.
// docs/book/writing-tests.md shows how to drive a node.
#include <testkit/catch.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/solo.hpp>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::features_up_to;

TEST_CASE("A node gives its vote to the first candidate of a term", "[3a.my1]") {
  Solo node(1, 3, features_up_to('a'));
  step("node 2 asks for a vote in term 1");
  const Message reply = node.answer(vote_request(2, 1));
  CHECK(reply.is_granted);
  CHECK(node.status().vote == NodeId{2});
}

TEST_CASE("A node that hears nobody stands, and wins with a majority", "[3a.my2]") {
  Solo node(1, 3, features_up_to('a'));
  step("let its wait run out");
  node.tick_until(Role::candidate);
  CHECK(node.sent(MessageType::request_vote).size() == 2);
  step("node 2 votes for it in term 1");
  node.receive(vote(2, 1));
  CHECK(node.role() == Role::leader);
}
