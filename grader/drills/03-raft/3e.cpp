// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 3e in this file. Give each test a unique title and a unique tag, such as
// [3e.my7] or [3e.my-idea].
//
// A Solo is one node, and the test acts as all the other nodes (testkit/raft/solo.hpp). The
// functions in testkit/raft/messages.hpp build the messages that those nodes send.
// testkit/raft/reading.hpp turns on one feature at a time: reading() for ReadIndex, pre_voting()
// for pre-vote, or checking() for check-quorum. To test a delayed reply, save a heartbeat's round
// number with round_to(), and later build the reply to that round with echo().
#include <testkit/catch.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/reading.hpp>
#include <testkit/raft/solo.hpp>

using namespace testkit;
using namespace testkit::raft;

TEST_CASE("A read waits until a majority confirms the leader", "[3e.my1]") {
  Solo node = reading_leader(3);
  node->read_index(7);
  node.pump();
  CHECK(node.reads.empty());
  step("node 2 answers the newest heartbeat");
  node.receive(accept(2, node.term().value(), last_of(node)));
  CHECK(node.reads.size() == 1);
}

TEST_CASE("A pre-vote leaves the term as it is", "[3e.my2]") {
  Solo node(1, 3, pre_voting());
  node.tick_until(Role::pre_candidate);
  CHECK(node.term() == Term{0});
  step("node 2 would vote for it in term 1");
  node.receive(pre_vote(2, 1));
  CHECK(node.role() == Role::candidate);
}
