// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 3c in this file. Give each test a unique title and a unique tag, such as
// [3c.my7] or [3c.my-idea].
//
// A Solo is one node, and the test acts as all the other nodes (testkit/raft/solo.hpp). The
// functions in testkit/raft/messages.hpp build the messages that those nodes send. With
// is_written_at_once off, the test also acts as the disk: ready() returns the node's pending
// writes, and finish() completes them.
//
// A StoreTrial runs a store on a disk that can crash, and checks the data that the store recovers
// (testkit/raft/store_trial.hpp). every_crash() in that header tries a crash at each possible
// point.
#include <testkit/catch.hpp>
#include <testkit/raft/print.hpp>
#include <testkit/raft/solo.hpp>
#include <testkit/raft/store_trial.hpp>

#include <patina/raft/segment_store.hpp>

#include <memory>

using namespace testkit;
using namespace testkit::raft;
using patina::raft::features_up_to;

TEST_CASE("A vote leaves the node only when it is on disk", "[3c.my1]") {
  Solo node(1, 3, features_up_to('c'));
  node.is_written_at_once = false;
  node.receive(vote_request(2, 1));
  Ready ready = node.ready();
  CHECK(node.sent().empty());
  step("the disk has written it");
  node.finish(ready);
  CHECK(node.synced.hard_state.vote == NodeId{2});
  CHECK(node.sent(MessageType::vote_response).size() == 1);
}

TEST_CASE("Entries that were synced survive a power cut", "[3c.my2]") {
  StoreTrial trial([](patina::storage::Directory& files) {
    return std::make_unique<patina::raft::SegmentStore>(files);
  });
  CHECK(trial.hard_state(1, 2));
  CHECK(trial.append(log(1, {1, 1})));
  CHECK(trial.sync());
  step("lose all that was not synced, and load again");
  trial.crash(Keep::nothing);
  trial.reopen();
  CHECK(trial.found.value_or(Restored{}).entries == log(1, {1, 1}));
}
