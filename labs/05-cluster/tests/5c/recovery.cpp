// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5c: groups as they were, out of one log, and where that may be cut.
#include <testkit/cluster/log_story.hpp>
#include <testkit/cluster/scripted_node.hpp>

#include <testkit/catch.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/noted_log.hpp>

#include <initializer_list>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

using namespace testkit::cluster;
using testkit::step;

namespace {

constexpr GroupId one{1}, two{2};

LogRecord kept(GroupId group, std::uint64_t index, std::uint64_t term, bool keeps_log = true) {
  auto snapshot = std::make_shared<const Snapshot>(Snapshot{Index{index}, Term{term}, {}, {}});
  return {group, KeptSnapshot{std::move(snapshot), keeps_log}};
}
LogRecord state(GroupId group, std::uint64_t term, std::uint64_t vote) {
  return {group, HardState{Term{term}, patina::raft::NodeId{vote}, {}}};
}

std::optional<NotedRecovery::Groups> recover(const std::vector<LogRecord>& records) {
  NotedRecovery recovery;
  for (const LogRecord& record : records) recovery.take(record);
  return std::move(recovery).finish();
}

// "5@2 6@2": indexes and terms.
std::string entries(const std::optional<NotedRecovery::Groups>& groups, GroupId group) {
  std::string text;
  if (!groups || groups->count(group) == 0) return "no such group";
  for (const Entry& each : groups->at(group).entries)
    text += (text.empty() ? "" : " ") + to_string(each.index) + "@" + to_string(each.term);
  return text;
}

// After each cut a restart must find what the whole log says.
void cut_again_and_again(LogStory story) {
  step("three groups write to a log; recover it from first_needed() on, and from its start");
  for (int i = 0; i < 20; ++i) {
    story.go_on(20);
    const bool is_whole = story.found_in(1) != "entries are missing";
    testkit::check(is_whole, "log.recovery", "Recovery accepts the log before it is cut");
    REQUIRE(story.found_in(story.first_needed()) == story.found_in(1));
  }
  step("a long log has lost its beginning");
  CHECK(story.first_needed() > 30);
}

using Numbers = std::vector<GroupId>;

}  // namespace

TEST_CASE("5c.08 Each group finds its own entries and its newest vote again", "[5c.08]") {
  step("two groups have written entries and votes in turn");
  const auto groups = recover({state(one, 1, 1),
                               {one, entry(1, 1)},
                               {two, entry(1, 4)},
                               state(one, 2, 3),
                               {one, entry(2, 2)},
                               state(two, 4, 2)});
  REQUIRE(entries(groups, one) == "1@1 2@2");
  REQUIRE(entries(groups, two) == "1@4");
  CHECK(groups->at(one).hard_state == HardState{Term{2}, patina::raft::NodeId{3}, {}});
  CHECK(groups->at(two).hard_state.vote == patina::raft::NodeId{2});
}

TEST_CASE("5c.09 An entry takes the place of the one at its index, and all after that are gone",
          "[5c.09]") {
  step("the log has entries 1 to 4 of term 1, and then entry 2 of term 2");
  const auto groups = recover({{one, entry(1, 1)},
                               {one, entry(2, 1)},
                               {one, entry(3, 1)},
                               {one, entry(4, 1)},
                               {one, entry(2, 2)}});
  CHECK(entries(groups, one) == "1@1 2@2");
}

TEST_CASE("5c.10 A snapshot stands for the entries up to it, and keeps those after it",
          "[5c.10]") {
  step("the log has entries 1 to 3, and then the group's own snapshot up to entry 2");
  const std::vector<LogRecord> log = {{one, entry(1, 1)}, {one, entry(2, 1)}, {one, entry(3, 1)}};
  std::vector<LogRecord> own = log, from_leader = log;
  own.push_back(kept(one, 2, 1));
  CHECK(entries(recover(own), one) == "3@1");
  step("one that came from a leader replaces the whole log");
  from_leader.push_back(kept(one, 2, 7, false));
  CHECK(entries(recover(from_leader), one) == "");
}

TEST_CASE("5c.11 Entries of removed segments may be missing where a later snapshot stands for them",
          "[5c.11]") {
  const std::vector<LogRecord> log = {
      {one, entry(90, 3)}, {one, entry(91, 3)}, {one, entry(92, 3)}};
  step("nothing stands for the entries before 90: the log is damaged");
  CHECK_FALSE(recover(log).has_value());
  std::vector<LogRecord> whole = log;
  whole.push_back(kept(one, 91, 3));
  CHECK(entries(recover(whole), one) == "92@3");
}

TEST_CASE("5c.12 A record of a whole group stands for all records before it", "[5c.12]") {
  step("a vote and an entry, then a Restored with term 5 and two entries, then entry 3");
  Restored whole;
  whole.hard_state.term = Term{5};
  whole.entries = {entry(1, 4), entry(2, 5)};
  const auto groups =
      recover({state(one, 9, 9), {one, entry(1, 1)}, {one, whole}, {one, entry(3, 5)}});
  REQUIRE(entries(groups, one) == "1@4 2@5 3@5");
  CHECK(groups->at(one).hard_state.term == Term{5});
}

TEST_CASE("5c.13 A segment may go when no group needs an entry, a vote or a snapshot in it",
          "[5c.13]") {
  step("segment 1 has a vote and entry 1, and segment 2 has entry 2");
  NotedLogUse use;
  use.note(state(one, 1, 1), 1);
  use.note({one, entry(1, 1)}, 1);
  use.note({one, entry(2, 1)}, 2);
  CHECK(use.first_needed() == 1);
  step("a snapshot stands for entry 1, but the vote is still in segment 1");
  use.note(kept(one, 1, 1), 3);
  CHECK(use.first_needed() == 1);
  use.note(state(one, 2, 1), 3);
  CHECK(use.first_needed() == 2);
  step("entry 2 is behind the snapshot until the next one");
  use.note(kept(one, 2, 1), 4);
  CHECK(use.first_needed() == 3);
}

TEST_CASE("5c.14 An idle group keeps an old segment until all of it is written anew", "[5c.14]") {
  step("group 2 has written only to segment 1, and group 1 to segment 6");
  NotedLogUse use;
  use.note(state(two, 1, 1), 1);
  use.note({two, entry(1, 1)}, 1);
  use.note(state(one, 8, 1), 6);
  CHECK(use.first_needed() == 1);
  CHECK(use.pinned_by(1) == Numbers{two});
  CHECK(use.pinned_by(5) == Numbers{two});
  CHECK(use.pinned_by(6) == Numbers{one, two});
  Restored whole;
  whole.entries = {entry(1, 1)};
  use.note({two, whole}, 6);
  CHECK(use.first_needed() == 6);
}

TEST_CASE("5c.17 A segment with a group's newest snapshot stays, until there is a newer one",
          "[5c.17]") {
  step("segment 1 has a snapshot, and segment 2 a vote and entry 30");
  NotedLogUse use;
  use.note(kept(one, 5, 1), 1);
  use.note(state(one, 1, 1), 2);
  use.note({one, entry(30, 1)}, 2);
  CHECK(use.first_needed() == 1);
  step("a leader's snapshot replaces the log, entry 30 too");
  use.note(kept(one, 20, 4, false), 3);
  use.note(state(one, 4, 1), 3);
  CHECK(use.first_needed() == 3);
}

TEST_CASE("5c.18 A node whose log was cut restarts with the same groups", "[5c.18]") {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) cut_again_and_again(LogStory(seed, 3));
}
