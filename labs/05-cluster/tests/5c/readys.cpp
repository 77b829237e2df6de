// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5c: Raft groups that have several Readys in one turn, and disk syncs that finish only after later
// turns have begun.
#include <testkit/cluster/scripted_node.hpp>

#include <testkit/catch.hpp>
#include <testkit/cluster/noted_turns.hpp>

#include <cstdint>
#include <memory>
#include <string>
#include <variant>
#include <vector>

using namespace testkit::cluster;
using testkit::step;

namespace {

using ReadyNumbers = std::vector<std::uint64_t>;

Message reply_to(std::uint64_t node) { return message(MessageType::vote_response, node); }

// "1>2 1>3": group 1 sends to node 2, and then to node 3.
std::string routes_of(const std::vector<Outgoing>& messages) {
  std::string text;
  for (const Outgoing& each : messages)
    text += (text.empty() ? "" : " ") + to_string(each.group) + ">" + to_string(each.message.to);
  return text.empty() ? "nothing" : text;
}

// Returns a text such as "group 1: snapshot 5, entry 6, read 9", in the order in which the host
// would do the work.
std::string work_of(const Turn& turn) {
  std::string text;
  GroupId last{99};
  for (const Committed& each : turn.apply) {
    const auto add = [&](const std::string& what) {
      if (each.group != last)
        text += (text.empty() ? "group " : "; group ") + to_string(each.group);
      text += (each.group != last ? ": " : ", ") + what;
      last = each.group;
    };
    if (each.install != nullptr) add("snapshot " + to_string(each.install->index));
    for (const Entry& applied : each.entries) add("entry " + to_string(applied.index));
    for (const ReadState& read : each.reads) add("read " + std::to_string(read.context));
  }
  return text.empty() ? "nothing" : text;
}

}  // namespace

TEST_CASE("5c.19 A turn goes on with a group for as long as it has a Ready", "[5c.19]") {
  ScriptedNode node;
  NotedTurns turns;
  step("the group has three Readys, with one entry each");
  for (const std::uint64_t index : {1, 2, 3}) node.next({entry(index, 1)});
  CHECK(turns.take({{GroupId{1}, &node}}).write.size() == 3);
  step(
      "another group has its second Ready only after persisted() of the first, which needs no "
      "sync");
  ScriptedNode other;
  other.is_one_at_a_time = true;
  other.next();
  other.next({entry(1, 1)});
  CHECK(turns.take({{GroupId{2}, &other}}).write.size() == 1);
}

TEST_CASE("5c.20 A Ready without a sync waits until all earlier Readys of its group are on disk",
          "[5c.20]") {
  ScriptedNode one, two;
  const std::vector<GroupNode> groups = {{GroupId{1}, &one}, {GroupId{2}, &two}};
  NotedTurns turns;
  step("groups 1 and 2 write an entry in turn 1, and another one in turn 2");
  for (ScriptedNode* const node : {&one, &two}) node->next({entry(1, 1)});
  const Turn first = turns.take(groups);
  for (ScriptedNode* const node : {&one, &two}) node->next({entry(2, 1)});
  turns.take(groups);
  step("only turn 1 is on disk; in turn 3 each group has a Ready that needs no sync");
  turns.synced(first.number);
  for (ScriptedNode* const node : {&one, &two}) node->next().after_persist = {reply_to(3)};
  CHECK(routes_of(turns.take(groups).send) == "nothing");
  CHECK(one.on_disk() == ReadyNumbers{1});
  CHECK(two.on_disk() == ReadyNumbers{1});
}

TEST_CASE("5c.21 The syncs that turns ask for release every Ready that waits", "[5c.21]") {
  ScriptedNode slow, quick;
  const std::vector<GroupNode> groups = {{GroupId{1}, &slow}, {GroupId{2}, &quick}};
  NotedTurns turns;
  step("in turn 1 the first group needs a sync, and the last one does not");
  slow.next({entry(1, 1)});
  quick.next();
  const Turn first = turns.take(groups);
  CHECK(first.must_sync);
  step("in turn 2 the first group has a Ready that needs no sync, and waits behind its entry");
  slow.next().after_persist = {reply_to(2), reply_to(3)};
  const Turn second = turns.take(groups);
  step("the host calls synced() for each turn that has must_sync, and for no other");
  std::vector<Outgoing> released = turns.synced(first.number);
  if (second.must_sync)
    for (const Outgoing& each : turns.synced(second.number)) released.push_back(each);
  CHECK(routes_of(released) == "1>2 1>3");
  CHECK(slow.on_disk() == ReadyNumbers{1, 2});
}

TEST_CASE("5c.22 A group whose Readys are on disk waits no more, and no message is sent twice",
          "[5c.22]") {
  ScriptedNode node;
  NotedTurns turns;
  node.next({entry(1, 1)}).after_persist = {reply_to(2)};
  const Turn first = turns.take({{GroupId{1}, &node}});
  turns.synced(first.number);
  step("turn 1 is on disk, and the group's next Ready needs no sync");
  node.next().after_persist = {reply_to(3)};
  const Turn second = turns.take({{GroupId{1}, &node}});
  CHECK(routes_of(second.send) == "1>3");
  step("a later sync has nothing to release");
  CHECK(routes_of(turns.synced(second.number)) == "nothing");
  CHECK(node.on_disk() == ReadyNumbers{1, 2});
}

TEST_CASE("5c.23 A group that waits for the disk still sends its `now` messages at once",
          "[5c.23]") {
  ScriptedNode node;
  NotedTurns turns;
  node.next({entry(1, 1)});
  turns.take({{GroupId{4}, &node}});
  step("an entry of group 4 waits for its sync, and the next Ready has two `now` messages");
  node.next().now = {reply_to(2), reply_to(3)};
  CHECK(routes_of(turns.take({{GroupId{4}, &node}}).send) == "4>2 4>3");
}

TEST_CASE("5c.24 Turns count from 1, and handle the groups in the order in which they are given",
          "[5c.24]") {
  ScriptedNode seven, three;
  const std::vector<GroupNode> groups = {{GroupId{7}, &seven}, {GroupId{3}, &three}};
  NotedTurns turns;
  step("the first turn has no work, and has a number too");
  CHECK(turns.take(groups).number == 1);
  step("group 7 is given before group 3, and both have an entry, a message and a read");
  for (ScriptedNode* const node : {&seven, &three}) {
    Ready& ready = node->next({entry(1, 1)});
    ready.now = {reply_to(2)};
    ready.reads = {ReadState{9, Index{}, false}};
  }
  const Turn turn = turns.take(groups);
  CHECK(turn.number == 2);
  REQUIRE(turn.write.size() == 2);
  CHECK(turn.write.front().group.value() == 7);
  CHECK(routes_of(turn.send) == "7>2 3>2");
  CHECK(work_of(turn) == "group 7: read 9; group 3: read 9");
}

TEST_CASE("5c.25 A turn hands out what each Ready has committed, in order", "[5c.25]") {
  ScriptedNode node;
  NotedTurns turns;
  step("one Ready installs snapshot 5, appends entries 6 to 8, commits 6, and has two reads");
  Ready& ready = node.next({entry(6, 2), entry(7, 2), entry(8, 2)});
  ready.snapshot = std::make_shared<const Snapshot>(Snapshot{Index{5}, Term{2}, {}, {}});
  ready.is_install = true;
  ready.committed = {Index{6}, Index{6}};
  ready.reads = {ReadState{1, Index{6}, false}, ReadState{2, Index{}, true}};
  CHECK(work_of(turns.take({{GroupId{4}, &node}})) ==
        "group 4: snapshot 5, entry 6, read 1, read 2");
  step("in the next turn one Ready commits entry 7, and another one entry 8");
  node.next().committed = {Index{7}, Index{7}};
  node.next().committed = {Index{8}, Index{8}};
  const Turn turn = turns.take({{GroupId{4}, &node}});
  testkit::check(!node.has_ready(), "log.all-readys", "the turn takes both Readys");
  CHECK(work_of(turn) == "group 4: entry 7, entry 8");
}

TEST_CASE("5c.26 A Ready that needs no sync is written to the log all the same", "[5c.26]") {
  ScriptedNode node;
  NotedTurns turns;
  step("only the commit index of the hard state is new, so must_sync is false");
  node.next().hard_state = HardState{Term{4}, patina::raft::NodeId{2}, Index{9}};
  const Turn turn = turns.take({{GroupId{1}, &node}});
  REQUIRE(turn.write.size() == 1);
  step("the record is the whole hard state, and the turn asks for no sync");
  const HardState written = std::get<HardState>(turn.write.front().what);
  CHECK(written.term.value() == 4);
  CHECK(written.vote.value() == 2);
  CHECK(written.commit.value() == 9);
  CHECK_FALSE(turn.must_sync);
}
