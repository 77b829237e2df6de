// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5c: which earlier log records each kind of record makes obsolete. That decides what a restart
// recovers, and which segments may be removed.
#include <testkit/cluster/scripted_node.hpp>

#include <testkit/catch.hpp>
#include <testkit/cluster/noted_log.hpp>

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

using namespace testkit::cluster;
using testkit::step;

namespace {

SnapshotPtr up_to(std::uint64_t index) {
  return std::make_shared<const Snapshot>(Snapshot{Index{index}, Term{1}, {}, {}});
}
LogRecord snapshot_at(std::uint64_t index, bool keeps_log = true, std::uint64_t group = 1) {
  return {GroupId{group}, KeptSnapshot{up_to(index), keeps_log}};
}
LogRecord entry_at(std::uint64_t index, std::uint64_t group = 1) {
  return {GroupId{group}, entry(index, 1)};
}
LogRecord voted(std::uint64_t term, std::uint64_t vote, std::uint64_t commit = 0) {
  return {GroupId{1}, HardState{Term{term}, patina::raft::NodeId{vote}, Index{commit}}};
}
LogRecord rewritten(SnapshotPtr snapshot, std::vector<Entry> entries) {
  return {GroupId{1}, Restored{{}, std::move(snapshot), std::move(entries)}};
}

// Recovers `log`, and returns a text such as "group 1: term 2 vote 3 commit 0 snapshot 5 entries 6
// 7". Empty parts are left out.
std::string restored_from(const std::vector<LogRecord>& log) {
  NotedRecovery recovery;
  for (const LogRecord& record : log) recovery.take(record);
  const auto groups = std::move(recovery).finish();
  if (!groups) return "the log is damaged";
  std::string text;
  for (const auto& [id, group] : *groups) {
    text += (text.empty() ? "group " : "; group ") + to_string(id) + ":";
    if (const HardState& hard = group.hard_state; hard != HardState{})
      text += " term " + to_string(hard.term) + " vote " + std::to_string(hard.vote.value()) +
              " commit " + to_string(hard.commit);
    if (group.snapshot != nullptr) text += " snapshot " + to_string(group.snapshot->index);
    if (!group.entries.empty()) text += " entries";
    for (const Entry& each : group.entries) text += " " + to_string(each.index);
  }
  return text.empty() ? "no groups" : text;
}

std::vector<std::uint64_t> pinning(const NotedLogUse& use, std::uint64_t segment) {
  std::vector<std::uint64_t> groups;
  for (const GroupId group : use.pinned_by(segment)) groups.push_back(group.value());
  return groups;
}

}  // namespace

TEST_CASE("5c.27 A log with a gap in a group's entries is damaged", "[5c.27]") {
  step("entry 3 is missing between entries 2 and 4");
  CHECK(restored_from({entry_at(1), entry_at(2), entry_at(4)}) == "the log is damaged");
  step("entry 6 is missing between the snapshot and entry 7");
  CHECK(restored_from({entry_at(7), snapshot_at(5)}) == "the log is damaged");
  step("group 1 is whole, and group 2 lacks entry 1");
  CHECK(restored_from({entry_at(1), entry_at(2, 2)}) == "the log is damaged");
}

TEST_CASE("5c.28 A log is whole if no entry is missing in the end", "[5c.28]") {
  step("an empty log");
  CHECK(restored_from({}) == "no groups");
  step("groups without entries: one has only voted, and one has only a snapshot");
  CHECK(restored_from({voted(2, 3), snapshot_at(5, true, 2)}) ==
        "group 1: term 2 vote 3 commit 0; group 2: snapshot 5");
  step("entries 3 to 7 are missing, and a later snapshot replaces them");
  CHECK(restored_from({rewritten({}, {entry(1, 1), entry(2, 1)}), entry_at(8), snapshot_at(7)}) ==
        "group 1: snapshot 7 entries 8");
}

TEST_CASE("5c.29 An entry removes all later ones, whatever its term and wherever the log begins",
          "[5c.29]") {
  step("entry 1 is written again, with the same term");
  CHECK(restored_from({entry_at(1), entry_at(2), entry_at(1)}) == "group 1: entries 1");
  step("the last entry is written again");
  CHECK(restored_from({entry_at(1), entry_at(2), entry_at(2)}) == "group 1: entries 1 2");
  step("the remaining segments begin with entries 8 and 9, and then entry 6 is written again");
  CHECK(restored_from({entry_at(8), entry_at(9), entry_at(6), snapshot_at(5)}) ==
        "group 1: snapshot 5 entries 6");
}

TEST_CASE("5c.30 A hard state or a snapshot replaces the older one, and leaves the rest alone",
          "[5c.30]") {
  step("the newer hard state has no vote, and a commit index");
  CHECK(restored_from({entry_at(1), voted(2, 3), voted(3, 0, 1)}) ==
        "group 1: term 3 vote 0 commit 1 entries 1");
  step("a second snapshot follows the first");
  CHECK(restored_from({snapshot_at(5), entry_at(6), snapshot_at(9)}) == "group 1: snapshot 9");
  step("a leader's snapshot removes the group's entries, but not its vote or another group's log");
  CHECK(restored_from({voted(2, 3), entry_at(1), entry_at(1, 2), snapshot_at(5, false)}) ==
        "group 1: term 2 vote 3 commit 0 snapshot 5; group 2: entries 1");
}

TEST_CASE("5c.31 After a Restored, a group has its snapshot and entries, and no earlier ones",
          "[5c.31]") {
  step("the Restored has snapshot 5 and entry 6; before it came snapshot 3 and entries up to 7");
  CHECK(restored_from({snapshot_at(3), entry_at(6), entry_at(7),
                       rewritten(up_to(5), {entry(6, 1)})}) == "group 1: snapshot 5 entries 6");
  step("the Restored has neither a snapshot nor entries; group 2 is not affected");
  CHECK(restored_from({snapshot_at(3), entry_at(4), entry_at(1, 2), rewritten({}, {})}) ==
        "group 1:; group 2: entries 1");
}

TEST_CASE("5c.32 A Restored frees all earlier segments of its group", "[5c.32]") {
  for (const SnapshotPtr& snapshot : {up_to(5), SnapshotPtr()}) {
    NotedLogUse use;
    use.note(snapshot_at(5), 1);
    use.note(voted(1, 1), 2);
    use.note(entry_at(6), 3);
    step("segments 1 to 3 hold a snapshot, a vote and an entry; a Restored goes into segment 4");
    use.note(rewritten(snapshot, {}), 4);
    CHECK(use.first_needed() == 4);
  }
}

TEST_CASE("5c.33 A Restored is needed until its hard state, snapshot and entries are all replaced",
          "[5c.33]") {
  const auto first_needed = [](const LogRecord& first, const std::vector<LogRecord>& second) {
    NotedLogUse use;
    use.note(first, 1);
    for (const LogRecord& record : second) use.note(record, 2);
    return use.first_needed();
  };
  const LogRecord whole = rewritten(up_to(5), {entry(6, 1), entry(7, 1)});
  step("segment 2 has a newer snapshot, and the only hard state is that of the Restored");
  CHECK(first_needed(whole, {snapshot_at(7)}) == 1);
  step("segment 2 has a newer hard state, and the only snapshot is that of the Restored");
  CHECK(first_needed(rewritten(up_to(5), {}), {voted(2, 1)}) == 1);
  step("segment 2 has a hard state and snapshot 6, and only the Restored has entry 7");
  CHECK(first_needed(whole, {voted(2, 1), snapshot_at(6)}) == 1);
  step("segment 2 has a hard state and snapshot 7: all is replaced");
  CHECK(first_needed(whole, {voted(2, 1), snapshot_at(7)}) == 2);
  step("a Restored without a snapshot and entries is replaced by a hard state alone");
  CHECK(first_needed(rewritten({}, {}), {voted(2, 1)}) == 2);
}

TEST_CASE("5c.34 Each group pins a segment by its own vote, snapshot or entries", "[5c.34]") {
  NotedLogUse use;
  step("segment 1 has the vote of group 1, a snapshot of group 2, and entries of groups 3 and 4");
  use.note(entry_at(1, 3), 1);
  use.note(entry_at(1, 4), 1);
  use.note(snapshot_at(5, true, 2), 1);
  use.note(voted(1, 1), 1);
  use.note(entry_at(2, 3), 2);
  CHECK(pinning(use, 1) == std::vector<std::uint64_t>{1, 2, 3, 4});
  step("a group that needs two segments is named once");
  CHECK(pinning(use, 2) == std::vector<std::uint64_t>{1, 2, 3, 4});
  step("a snapshot of group 4 frees only the entries of group 4");
  use.note(snapshot_at(9, true, 4), 3);
  CHECK(pinning(use, 1) == std::vector<std::uint64_t>{1, 2, 3});
  step("a leader's snapshot for group 1 does not replace its vote");
  use.note(snapshot_at(9, false), 3);
  CHECK(pinning(use, 1) == std::vector<std::uint64_t>{1, 2, 3});
}
