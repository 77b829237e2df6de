// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5c: one turn for the work of many groups.
#include <testkit/cluster/scripted_node.hpp>

#include <testkit/catch.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/noted_turns.hpp>
#include <testkit/rule.hpp>

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

using namespace testkit::cluster;
using testkit::step;

namespace {

constexpr auto vote = MessageType::vote_response;
constexpr auto append = MessageType::append_entries;

// Sorted: messages of different groups may leave in any order.
std::vector<std::uint64_t> groups_of(const std::vector<Outgoing>& messages) {
  std::vector<std::uint64_t> groups;
  for (const Outgoing& each : messages) groups.push_back(each.group.value());
  std::sort(groups.begin(), groups.end());
  return groups;
}

// "1:2@3": the entry of group 1 at index 2 with term 3; "1 state", "1 snapshot".
std::string told(const std::vector<LogRecord>& records) {
  std::string text;
  for (const LogRecord& record : records) {
    text += (text.empty() ? "" : ", ") + to_string(record.group);
    if (const auto* each = std::get_if<Entry>(&record.what))
      text += ":" + to_string(each->index) + "@" + to_string(each->term);
    if (std::holds_alternative<HardState>(record.what)) text += " state";
    if (const auto* kept = std::get_if<KeptSnapshot>(&record.what))
      text += kept->keeps_log ? " snapshot" : " snapshot alone";
  }
  return text;
}

using Numbers = std::vector<std::uint64_t>;

}  // namespace

TEST_CASE("5c.01 A turn writes what all groups have ready, in the order of the groups", "[5c.01]") {
  step("group 1 has entries 5 and 6 ready, and group 2 has entry 1");
  ScriptedNode one, two;
  one.next({entry(5, 2), entry(6, 2)});
  two.next({entry(1, 1)});
  NotedTurns turns;
  const Turn turn = turns.take({{GroupId{1}, &one}, {GroupId{2}, &two}});
  CHECK(told(turn.write) == "1:5@2, 1:6@2, 2:1@1");
  CHECK(turn.must_sync);
  step("nobody has anything more");
  const Turn idle = turns.take({{GroupId{1}, &one}, {GroupId{2}, &two}});
  CHECK(idle.write.empty());
  CHECK_FALSE(idle.must_sync);
}

TEST_CASE("5c.02 A message that says something of the disk waits for the sync, others do not",
          "[5c.02]") {
  ScriptedNode node;
  Ready& ready = node.next({entry(1, 1)});
  ready.now = {message(append, 2)};
  ready.after_persist = {message(vote, 3)};
  NotedTurns turns;
  const Turn turn = turns.take({{GroupId{1}, &node}});
  testkit::step_about("log.no-wait", "a Ready with an entry has a `now` message, which is sent");
  REQUIRE_FALSE(turn.send.empty());
  step("its after_persist message waits, and so does persisted()");
  REQUIRE(turn.send.size() == 1);
  CHECK(turn.send[0].message.type == append);
  CHECK(node.on_disk().empty());
  step("the disk is done");
  const std::vector<Outgoing> released = turns.synced(turn.number);
  REQUIRE(released.size() == 1);
  CHECK(released[0].message.type == vote);
  CHECK(node.on_disk() == Numbers{1});
}

TEST_CASE("5c.03 A sync counts for the turns before it, and for none that came later", "[5c.03]") {
  step("group 1 writes in turn 1 and group 2 in turn 2; only turn 1 is synced");
  ScriptedNode one, two;
  NotedTurns turns;
  one.next({entry(1, 1)}).after_persist = {message(vote, 2)};
  const Turn first = turns.take({{GroupId{1}, &one}, {GroupId{2}, &two}});
  two.next({entry(1, 1)}).after_persist = {message(vote, 3)};
  const Turn second = turns.take({{GroupId{1}, &one}, {GroupId{2}, &two}});
  CHECK(groups_of(turns.synced(first.number)) == Numbers{1});
  CHECK(two.on_disk().empty());
  step("one sync may be for many turns");
  one.next({entry(2, 1)}).after_persist = {message(vote, 2)};
  const Turn third = turns.take({{GroupId{1}, &one}, {GroupId{2}, &two}});
  CHECK(second.number < third.number);
  CHECK(groups_of(turns.synced(third.number)) == Numbers{1, 2});
}

TEST_CASE("5c.04 A step that needs no sync is done at once, unless something before it waits",
          "[5c.04]") {
  ScriptedNode node;
  NotedTurns turns;
  testkit::step_about("log.no-wait", "a Ready has a message, and needs no sync");
  node.next().after_persist = {message(append, 2)};
  const Turn light = turns.take({{GroupId{1}, &node}});
  CHECK(light.send.size() == 1);
  CHECK_FALSE(light.must_sync);
  CHECK(node.on_disk() == Numbers{1});
  step("an entry waits for the disk, and what follows it waits too");
  node.next({entry(1, 1)});
  node.next().after_persist = {message(vote, 2)};
  const Turn heavy = turns.take({{GroupId{1}, &node}});
  CHECK(heavy.send.empty());
  testkit::step_about("log.all-readys", "the turn has taken both Readys");
  REQUIRE_FALSE(node.has_ready());
  step("the turn is on disk");
  CHECK(turns.synced(heavy.number).size() == 1);
  CHECK(node.on_disk() == Numbers{1, 2, 3});
}

TEST_CASE("5c.05 One group that waits for the disk keeps no other waiting", "[5c.05]") {
  step("group 1 needs a sync, and group 2 has a message that needs none");
  ScriptedNode slow, quick;
  NotedTurns turns;
  slow.next({entry(1, 1)}).after_persist = {message(vote, 2)};
  quick.next().after_persist = {message(append, 2)};
  const Turn turn = turns.take({{GroupId{1}, &slow}, {GroupId{2}, &quick}});
  CHECK(groups_of(turn.send) == Numbers{2});
  CHECK(quick.on_disk() == Numbers{1});
}

TEST_CASE("5c.06 The log gets the snapshot first, then the entries, and the hard state last",
          "[5c.06]") {
  step("one Ready has the group's own snapshot, an entry and a hard state");
  ScriptedNode node;
  Ready& ready = node.next({entry(8, 3)});
  ready.snapshot = std::make_shared<const Snapshot>(Snapshot{Index{7}, Term{3}, {}, {}});
  ready.hard_state = HardState{Term{3}, {}, Index{8}};
  NotedTurns turns;
  CHECK(told(turns.take({{GroupId{1}, &node}}).write) == "1 snapshot, 1:8@3, 1 state");
  step("a snapshot that came from the leader replaces the log");
  const auto installed = std::make_shared<const Snapshot>(Snapshot{Index{20}, Term{4}, {}, {}});
  Ready& install = node.next();
  install.snapshot = installed;
  install.is_install = install.must_sync = true;
  const Turn turn = turns.take({{GroupId{1}, &node}});
  CHECK(told(turn.write) == "1 snapshot alone");
  testkit::step_about("log.hand-out", "the turn hands this snapshot out");
  REQUIRE(turn.apply.size() == 1);
  CHECK(turn.apply[0].install == installed);
}

TEST_CASE("5c.07 Committed entries are handed out as they were, whatever the group hears next",
          "[5c.07]") {
  ScriptedNode node;
  node.next({entry(1, 1, "a"), entry(2, 1, "b")}).committed = {Index{1}, Index{2}};
  NotedTurns turns;
  const Turn turn = turns.take({{GroupId{1}, &node}});
  step("a new leader replaces entry 2 in the node's memory");
  node.replace(entry(2, 5, "other"));
  REQUIRE(turn.apply.size() == 1);
  REQUIRE(turn.apply[0].entries.size() == 2);
  CHECK(turn.apply[0].entries[1] == entry(2, 1, "b"));
}

TEST_CASE("5c.15 A vote waits for the disk, although no entry comes with it", "[5c.15]") {
  step("a Ready has a new hard state, must_sync and a message, but no entry");
  ScriptedNode node;
  Ready& ready = node.next();
  ready.hard_state = HardState{Term{4}, patina::raft::NodeId{2}, {}};
  ready.must_sync = true;
  ready.after_persist = {message(vote, 2)};
  NotedTurns turns;
  const Turn turn = turns.take({{GroupId{1}, &node}});
  CHECK(turn.must_sync);
  CHECK(turn.send.empty());
  CHECK(turns.synced(turn.number).size() == 1);
}

TEST_CASE("5c.16 A turn hands out reads without entries, and no snapshot that the group has made",
          "[5c.16]") {
  step("a Ready has a read, and nothing else");
  ScriptedNode node;
  const ReadState read{7, Index{3}, false};
  node.next().reads = {read};
  NotedTurns turns;
  const Turn turn = turns.take({{GroupId{1}, &node}});
  REQUIRE(turn.apply.size() == 1);
  CHECK(turn.apply[0].reads == std::vector<ReadState>{read});
  step("the group's own snapshot stands for rows that it has applied already");
  node.next().snapshot = std::make_shared<const Snapshot>(Snapshot{Index{3}, Term{1}, {}, {}});
  CHECK(turns.take({{GroupId{1}, &node}}).apply.empty());
}
