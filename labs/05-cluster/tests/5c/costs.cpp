// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5c: measures the work and the memory use of Turns, of recovery from the log, and of LogUse.
#include <patina/cluster/log_use.hpp>
#include <patina/cluster/recovery.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/scripted_node.hpp>
#include <testkit/growth.hpp>
#include <testkit/rule.hpp>
#include <testkit/work.hpp>

using namespace testkit;
using namespace testkit::cluster;

static KeptSnapshot kept_up_to(std::uint64_t index, bool keeps_log) {
  return {std::make_shared<const Snapshot>(Snapshot{Index{index}, Term{1}, {}, {}}), keeps_log};
}

TEST_CASE("5c.37 A long log makes no record slower, and finished work takes no memory", "[5c.37]") {
  check_work([](Meter& meter) {
    Recovery recovery;
    LogUse use;
    const auto size = static_cast<std::uint64_t>(meter.size());
    std::vector<Entry> entries;
    for (std::uint64_t i = 1; i <= size; ++i) entries.push_back(entry(i, 1));
    meter.each("recover an entry", [&](int i) { recovery.take({map_group, entries[i]}); });
    meter.each("replace the last one", [&](int) { recovery.take({map_group, entries.back()}); });
    meter.each("recover a hard state", [&](int) { recovery.take({map_group, HardState{}}); });
    meter.all("a snapshot", [&] { recovery.take({map_group, kept_up_to(size / 2, true)}); });
    meter.each("recover a group", [&](int i) { recovery.take({GroupId(i + 1), entries[0]}); });
    meter.each("recover a hard state of one of many groups", [&](int i) {
      recovery.take({GroupId(i + 1), HardState{}});
    });
    std::optional<Recovery::Groups> found;
    meter.all("finish", [&] { found = std::move(recovery).finish(); });
    check(found && found->size() == size + 1, "log.recovery", "a recovery finds every group");
    meter.each("note a group", [&](int i) { use.note({GroupId(i), entries[0]}, 1); });
    meter.all("pinned_by", [&] { REQUIRE(use.pinned_by(use.first_needed()).size() == size); });
    // The contract: "note() never visits all groups". That holds for every kind of record, and also
    // for a record that begins a new segment.
    const std::vector<LogRecord> kinds = {
        {map_group, HardState{}}, {map_group, kept_up_to(1, true)}, {map_group, Restored{}}};
    meter.each("note a hard state, a snapshot or a Restored of one of many groups", [&](int i) {
      use.note({GroupId(i), kinds[i % 3].what}, 2 + i);
    });
    Turns turns;
    ScriptedNode node;
    node.next(entries).committed = {Index{1}, Index{size}};
    for (std::uint64_t i = 0; i < size; ++i) node.next().after_persist.resize(1);
    meter.all("take", [&] { REQUIRE(turns.take({{map_group, &node}}).write.size() == size); });
    meter.all("synced", [&] { REQUIRE(turns.synced(1).size() == size); });
    for (std::uint64_t i = 1; i <= size; ++i) {
      Ready& ready = node.next({entry(size + i, 1)});
      ready.committed = {Index{size + i}, Index{size + i}};
      ready.reads.resize(1);
      ready.now.resize(1);
    }
    meter.all("take Readys that each write, send and commit", [&] {
      REQUIRE(turns.take({{map_group, &node}}).send.size() == size);
    });
  });
  const RuleScope scope("cluster.bounded-memory");
  Turns turns;
  std::optional<ScriptedNode> node;
  Recovery recovery;
  LogUse use;
  use.note({GroupId{9}, HardState{}}, 1);
  std::uint64_t round = 0;
  check_no_growth("a turn writes an entry, a hard state and a snapshot of it", [&](int) {
    Ready& ready = node.emplace().next({entry(++round, 1)});
    ready.number = 2 * round - 1;
    ready.must_sync = round % 3 != 0;
    ready.hard_state.emplace();
    ready.after_persist.resize(1);
    node->next().number = 2 * round;
    Turn turn = turns.take({{map_group, &*node}});
    if (turn.must_sync) static_cast<void>(turns.synced(turn.number));
    turn.write.push_back({map_group, kept_up_to(round - 1, true)});
    turn.write.push_back({GroupId{1}, kept_up_to(round, false)});
    turn.write.push_back({GroupId{2}, Restored{{}, nullptr, {entry(1, 1)}}});
    for (const LogRecord& record : turn.write) {
      recovery.take(record);
      use.note(record, round);
    }
  });
}
