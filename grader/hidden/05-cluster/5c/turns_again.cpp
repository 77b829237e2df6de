// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5c: other turns, other crashes, and longer logs.
#include <testkit/cluster/log_story.hpp>
#include <testkit/cluster/scripted_node.hpp>

#include <testkit/catch.hpp>
#include <testkit/check.hpp>
#include <testkit/rule.hpp>

#include <memory>
#include <vector>

using namespace testkit::cluster;
using testkit::step;

TEST_CASE("5c.h01 A step that needs no sync waits for an earlier turn of its group", "[5c.h01]") {
  step("turn 1 writes an entry, and turn 2 has a Ready of the same group that needs no sync");
  ScriptedNode node;
  Turns turns;
  node.next({entry(1, 1)});
  turns.take({{GroupId{1}, &node}});
  node.next().after_persist = {message(MessageType::vote_response, 2)};
  const Turn second = turns.take({{GroupId{1}, &node}});
  CHECK(second.send.empty());
  CHECK(node.on_disk().empty());
  step("both turns are on disk");
  CHECK(turns.synced(second.number).size() == 1);
  CHECK(node.on_disk() == std::vector<std::uint64_t>{1, 2});
}

TEST_CASE("5c.h02 A gap between a snapshot and the entries after it is damage", "[5c.h02]") {
  step("a snapshot up to entry 90 is followed by entry 91, 92 or 200");
  const auto snapshot = std::make_shared<const Snapshot>(Snapshot{Index{90}, Term{3}, {}, {}});
  for (const std::uint64_t next : {91, 92, 200}) {
    Recovery recovery;
    recovery.take({GroupId{1}, KeptSnapshot{snapshot, true}});
    recovery.take({GroupId{1}, entry(next, 3)});
    CHECK(std::move(recovery).finish().has_value() == (next == 91));
  }
}

TEST_CASE("5c.h03 A crash within a turn leaves no commit index without its entries", "[5c.h03]") {
  ScriptedNode node;
  node.next({entry(1, 1), entry(2, 1)}).hard_state = HardState{Term{1}, {}, Index{2}};
  node.next({entry(3, 2), entry(4, 2)}).hard_state = HardState{Term{2}, {}, Index{4}};
  Turns turns;
  const Turn turn = turns.take({{GroupId{1}, &node}});
  testkit::step_about("log.all-readys", "one turn takes two Readys with entries and a hard state");
  REQUIRE_FALSE(node.has_ready());
  step("a crash cuts the log after any of the six records");
  REQUIRE(turn.write.size() == 6);
  for (std::size_t written = 1; written <= 6; ++written) {
    Recovery recovery;
    for (std::size_t i = 0; i < written; ++i) recovery.take(turn.write[i]);
    const auto groups = std::move(recovery).finish();
    REQUIRE(groups.has_value());
    const Restored& group = groups->at(GroupId{1});
    CHECK(group.hard_state.commit.value() <= group.entries.size());
  }
}

TEST_CASE("5c.h04 A restart finds every group, however many share a log that was cut", "[5c.h04]") {
  step("groups write to a log; recover it from first_needed() on, and from its start");
  for (std::uint64_t seed = 100; seed < 110; ++seed) {
    LogStory story(seed, 1 + seed % 7);
    std::uint64_t first = 1;
    for (int i = 0; i < 40; ++i) {
      story.go_on(11);
      REQUIRE(story.found_in(story.first_needed()) == story.found_in(1));
      REQUIRE(story.first_needed() >= first);
      first = story.first_needed();
    }
  }
}

TEST_CASE("5c.h05 A step that waits for an earlier turn needs no later entry to go on",
          "[5c.h05]") {
  ScriptedNode node;
  Turns turns;
  node.next({entry(1, 1)});
  const Turn first = turns.take({{GroupId{1}, &node}});
  node.next().after_persist = {message(MessageType::vote_response, 2)};
  const Turn second = turns.take({{GroupId{1}, &node}});
  step("the first turn is on disk, and another sync follows only if the second turn asks for it");
  std::size_t released = turns.synced(first.number).size();
  if (second.must_sync) released += turns.synced(second.number).size();
  CHECK(released == 1);
  CHECK(node.on_disk() == std::vector<std::uint64_t>{1, 2});
}

TEST_CASE("5c.h08 A log is damaged if it lacks any entry of a group before its last one",
          "[5c.h08]") {
  step("two groups write five entries each, in turn, and one of the ten records is missing");
  for (const std::uint64_t group : {1, 2})
    for (std::uint64_t missing = 1; missing <= 5; ++missing) {
      Recovery recovery;
      for (std::uint64_t index = 1; index <= 5; ++index)
        for (const std::uint64_t writer : {1, 2})
          if (writer != group || index != missing)
            recovery.take({GroupId{writer}, entry(index, 1)});
      CHECK(std::move(recovery).finish().has_value() == (missing == 5));
    }
}
