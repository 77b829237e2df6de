// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 5c in this file. Give each test a unique title and a unique tag, such as
// [5c.my7] or [5c.my-idea].
//
// A ScriptedNode is a Raft node whose Ready the test fills in (testkit/cluster/scripted_node.hpp).
// next() returns that Ready, so that you can add messages or a hard state. on_disk() lists each
// Ready that your code has reported to the node as persisted. You need no ScriptedNode to test the
// functions that recover from the log or track which parts of it are still needed. Pass them
// LogRecords, such as the `write` field of the result of Turns::take().
#include <testkit/catch.hpp>
#include <testkit/cluster/scripted_node.hpp>

using patina::cluster::GroupId;
using testkit::step;
using testkit::cluster::entry;
using testkit::cluster::ScriptedNode;

TEST_CASE("One turn writes the entries of all groups", "[5c.my1]") {
  step("group 8 has entry 5 of term 2 ready, and group 2 has entry 1 of term 1");
  ScriptedNode first;
  ScriptedNode second;
  first.next({entry(5, 2)});
  second.next({entry(1, 1)});
  patina::cluster::Turns turns;
  const auto turn = turns.take({{GroupId{8}, &first}, {GroupId{2}, &second}});
  REQUIRE(turn.write.size() == 2);
  CHECK(turn.write[0].group == GroupId{8});
  CHECK(turn.must_sync);
  CHECK(first.on_disk().empty());
}
