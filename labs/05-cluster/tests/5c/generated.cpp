// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5c: random Readys, turns and syncs, and random logs.
#include <patina/cluster/log_use.hpp>
#include <patina/cluster/recovery.hpp>
#include <testkit/cluster/drawn.hpp>
#include <testkit/cluster/scripted_node.hpp>

using namespace testkit;
using namespace testkit::cluster;

static SnapshotPtr snapshot_up_to(Index index, std::uint64_t term = 1) {
  return std::make_shared<const Snapshot>(Snapshot{index, Term{term}, {}, {}});
}
static Entry draw_entry(Index index, Dice& dice) {
  const Bytes data(std::string(dice.one_in(100) ? 70'000 : dice.below(3), 'x'));
  return {index, Term{1 + dice.below(2)}, data, static_cast<EntryKind>(dice.below(3))};
}
static HardState draw_state(Dice& dice) {
  return {Term{dice.below(3)}, NodeId{dice.below(2)}, Index{dice.below(2)}};
}

struct TurnModel {
  struct Known {
    Ready ready;
    std::uint64_t earliest = 0, latest = 0;  // the turns whose sync may, and must, release it
  };
  struct Group {
    ScriptedNode node;
    Index last, commit;
    std::vector<Known> readys;
    std::size_t taken = 0, done = 0;
    std::uint64_t needs_turn = 0;
  };
  using Records = std::vector<std::string>;
  Turns turns;
  std::map<GroupId, Group> groups;
  std::size_t groups_max;
  std::uint64_t number = 0, on_disk = 0;
  std::vector<std::uint64_t> syncs = {0};
  std::multiset<std::pair<GroupId, std::string>> sent, due;

  explicit TurnModel(Dice& dice) : groups_max(1 + dice.size(dice.one_in(2) ? 2 : 300)) {}
  void make_ready(Dice& dice) {
    const GroupId id{wide_id(dice.below(groups_max)) - 1};
    Group& group = groups[id];
    if (group.readys.empty()) group.node.is_one_at_a_time = dice.one_in(3);
    if (group.readys.empty()) group.last = group.commit = Index{draw_number(dice) - 1};
    const auto count = [&] { return dice.one_in(60) ? dice.size(1100) : dice.below(2); };
    if (dice.one_in(4)) group.last = group.commit;
    std::vector<Entry> entries(count());
    for (Entry& each : entries) each = draw_entry(++group.last, dice);
    Ready& ready = group.node.next(entries);
    ready.must_sync = dice.one_in(3);
    if (dice.one_in(2)) ready.hard_state = draw_state(dice);
    if (dice.one_in(4)) ready.snapshot = snapshot_up_to(group.commit);
    ready.is_install = ready.snapshot != nullptr && dice.one_in(2);
    if (dice.one_in(2)) ready.committed = {std::exchange(group.commit, group.last) + 1, group.last};
    ready.reads.resize(count());
    for (ReadState& read : ready.reads) read = {dice.below(4), group.last, dice.one_in(3)};
    for (auto* messages : {&ready.now, &ready.after_persist})
      for (std::size_t left = count(); left > 0; --left)
        messages->push_back(message(static_cast<MessageType>(dice.below(9)), 1 + left % 3));
    group.readys.push_back({ready});
    step(numbered("group ", id.value()) + numbered(" has a Ready, entries: ", entries.size()) +
         (ready.must_sync ? ", must_sync" : "") + (ready.snapshot ? ", a snapshot" : ""));
  }
  static void add(Records& records, GroupNode each, const KeptSnapshot& kept, IndexRange range) {
    if (kept.snapshot) records.push_back(encode_record({each.group, kept}));
    for (Index i = range.first; i <= range.last; ++i)
      records.push_back(encode_record({each.group, each.node->entry(i)}));
  }
  void take(Dice& dice) {
    std::vector<GroupNode> given;
    for (auto& [id, group] : groups)
      if (!dice.one_in(8)) given.push_back({id, &group.node});
    if (dice.one_in(2)) std::reverse(given.begin(), given.end());
    step(numbered("take turn ", ++number) + numbered(", groups: ", given.size()));
    const Turn turn = turns.take(given);
    REQUIRE(turn.number == number);
    if (turn.must_sync) syncs.push_back(number);
    Records write, written, apply, applied;
    std::vector<std::pair<GroupId, ReadState>> reads, answered;
    for (const GroupNode& each : given) {
      Group& group = groups[each.group];
      check(!group.node.has_ready(), "log.all-readys", "the turn takes every Ready");
      const std::size_t end = group.node.is_one_at_a_time ? group.node.on_disk().size() + 1 : -1U;
      for (bool waits = group.done < group.taken;
           group.taken < std::min(end, group.readys.size());) {
        auto& [ready, earliest, latest] = group.readys[group.taken++];
        if (ready.must_sync) group.needs_turn = number;
        waits = waits || ready.must_sync;
        earliest = group.needs_turn;
        latest = waits ? syncs.back() : 0;
        check(turn.must_sync || !ready.must_sync, "the turn asks for the sync that a Ready needs");
        add(write, each, {ready.snapshot, !ready.is_install}, ready.append);
        if (ready.hard_state) write.push_back(encode_record({each.group, *ready.hard_state}));
        add(apply, each, {ready.is_install ? ready.snapshot : nullptr}, ready.committed);
        for (const ReadState& read : ready.reads) reads.emplace_back(each.group, read);
        for (const Message& now : ready.now) due.emplace(each.group, describe(now));
      }
    }
    for (const LogRecord& record : turn.write) written.push_back(encode_record(record));
    for (const auto& [id, install, entries, its_reads] : turn.apply) {
      check(install || !entries.empty() || !its_reads.empty(), "turn.apply has no empty item");
      add(applied, {id, nullptr}, {install}, {});
      for (const Entry& each : entries) applied.push_back(encode_record({id, each}));
      for (const ReadState& read : its_reads) answered.emplace_back(id, read);
    }
    check(written == write, "log.write-order", "turn.write has the records of all Readys in order");
    check(applied == apply && answered == reads, "log.hand-out", "turn.apply has all, in order");
    check(check_released(turn.send) || !turn.must_sync, "must_sync is false if nothing waits");
  }
  void sync(Dice& dice) {
    const std::uint64_t turn = syncs[syncs.size() - 1 - dice.size(syncs.size() - 1)];
    if (turn == 0) return;
    step(numbered("synced: turn ", turn));
    on_disk = std::max(on_disk, turn);
    check_released(turns.synced(turn));
  }
  // returns true iff a Ready still waits
  bool check_released(const std::vector<Outgoing>& messages) {
    bool waits = false;
    for (auto& [id, group] : groups) {
      for (; group.done < group.node.on_disk().size(); ++group.done) {
        REQUIRE(group.node.on_disk()[group.done] == group.done + 1);
        const Known& known = group.readys.at(group.done);
        check(known.earliest <= on_disk, "persisted() is called only for what is on disk");
        for (const Message& each : known.ready.after_persist) due.emplace(id, describe(each));
      }
      if (group.done >= group.taken) continue;
      waits = true;
      check(group.readys[group.done].latest > on_disk, "log.no-wait", "no Ready waits in vain");
    }
    for (const Outgoing& each : messages) sent.emplace(each.group, describe(each.message));
    return waits;
  }
  void compare() {
    check(std::exchange(sent, {}) == std::exchange(due, {}), "just the due messages are sent");
  }
};

TEST_CASE("5c.35 In any sequence, a Ready is written once, and released by its sync", "[5c.35]") {
  check_sequences<TurnModel>({&TurnModel::make_ready, &TurnModel::take, &TurnModel::sync}, 4000);
}

// Groups write their changes to a log. One of them may leave entries out.
struct LogModel {
  static constexpr std::uint64_t none = -1ULL;
  struct Group {
    Restored state;
    Index base;
    Index after_gap;  // a recovery may have given up the entries before this one
    std::uint64_t state_segment = none, snapshot_segment = none;
    std::map<Index, std::uint64_t> segments;               // where each index was written last
    std::vector<std::pair<Index, std::uint64_t>> written;  // also the overwritten entries
  };
  std::map<GroupId, Group> groups;
  std::vector<LogRecord> log;
  LogUse use;
  std::size_t groups_max, lossy, replayed = 0;
  std::uint64_t segment, first_needed = 0;

  explicit LogModel(Dice& dice)
      : groups_max(1 + dice.size(dice.one_in(3) ? 300 : 2)),
        lossy(dice.below(groups_max + 1)),
        segment(draw_number(dice)) {}
  std::pair<GroupId, Group&> pick(Dice& dice) {
    const GroupId id{wide_id(dice.below(groups_max)) - 1};
    segment += dice.below(3);
    return {id, groups[id]};
  }
  void write(const LogRecord& record, const std::string& text) {
    if (!text.empty())
      step(numbered("segment ", segment) + numbered(", group ", record.group.value()) + text);
    use.note(log.emplace_back(record), segment);
  }
  static Index last_of(const Group& group) {
    return group.state.entries.empty() ? group.base : group.state.entries.back().index;
  }
  void append(Dice& dice) {
    const auto [id, group] = pick(dice);
    Index index = last_of(group) + 1;
    if (dice.one_in(5)) index = index - dice.size(last_of(group) - group.base);
    if (id.value() == wide_id(lossy) - 1 && dice.one_in(5)) index = index + dice.size(256);
    if (index > last_of(group) + 1 || index < group.after_gap) group.after_gap = index;
    while (last_of(group) >= index) group.state.entries.pop_back();
    const Index last = index + (dice.one_in(40) ? dice.size(300) : 0);
    std::string text = numbered(": entries ", index.value()) + numbered(" to ", last.value());
    for (; index <= last; ++index) {
      write({id, group.state.entries.emplace_back(draw_entry(index, dice))},
            std::exchange(text, ""));
      group.written.emplace_back(index, group.segments[index] = segment);
    }
  }
  void vote(Dice& dice) {
    const auto [id, group] = pick(dice);
    group.state_segment = segment;
    write({id, group.state.hard_state = draw_state(dice)}, ": a hard state");
  }
  void snapshot(Dice& dice) {
    const auto [id, group] = pick(dice);
    const bool keeps_log = !dice.one_in(3);
    group.base = group.base + dice.below(last_of(group) - group.base + 2);
    group.base = std::max(group.base, Index{dice.one_in(8) ? draw_number(dice) : 1});
    group.state.snapshot = snapshot_up_to(group.base, 1 + dice.below(2));
    group.snapshot_segment = segment;
    if (!keeps_log) group.after_gap = {};
    const Index end = keeps_log ? group.base : Index{none};
    std::erase_if(group.state.entries, [&](const Entry& each) { return each.index <= end; });
    std::erase_if(group.written, [&](const auto& each) { return each.first <= end; });
    write({id, KeptSnapshot{group.state.snapshot, keeps_log}},
          numbered(keeps_log ? ": own snapshot " : ": leader's snapshot ", group.base.value()));
  }
  void restore(Dice& dice) {
    const auto [id, group] = pick(dice);
    const Index base = std::array{Index{}, Index{draw_number(dice)}, group.base}[dice.below(3)];
    group = {{draw_state(dice), nullptr, {}}, base, {}, segment, none, {}, {}};
    if (base != Index{}) group.state.snapshot = snapshot_up_to(base);
    if (base != Index{}) group.snapshot_segment = segment;
    const Index last = base + dice.size(dice.one_in(20) ? 300 : 3);
    for (Index index = base + 1; index <= last; ++index) {
      group.state.entries.push_back(draw_entry(index, dice));
      group.written.emplace_back(index, group.segments[index] = segment);
    }
    write({id, group.state},
          numbered(": Restored, ", base.value()) + numbered(" to ", last.value()));
  }
  void check_recovery() {
    Recovery recovery;
    for (const LogRecord& record : log) recovery.take(record);
    const auto found = std::move(recovery).finish();
    bool had_gap = false;
    for (const auto& [id, group] : groups) {
      had_gap = had_gap || group.after_gap > group.base + 1;
      if (!found) continue;
      check(last_of(group) - group.base == group.state.entries.size(), "a gap is damage");
      check(found->contains(id) &&
                encode_record({id, found->at(id)}) == encode_record({id, group.state}),
            numbered("a recovery finds the state of group ", id.value()));
    }
    check(found ? found->size() == groups.size() : had_gap, "a log without a gap gives its groups");
    replayed = log.size();
  }
  void compare() {
    if (log.size() > replayed + (replayed < 50 ? 0 : replayed / 4)) check_recovery();
    const RuleScope scope("log.cut");
    const std::uint64_t asked =
        segment + 1 - Dice(log.size()).size(std::min<std::uint64_t>(segment, 500));
    const std::vector<GroupId> named = use.pinned_by(asked);
    std::vector<GroupId> pinning;
    std::uint64_t lowest = none, highest = none;
    for (const auto& [id, group] : groups) {
      std::uint64_t must = std::min(group.state_segment, group.snapshot_segment);
      if (!group.state.entries.empty())
        must = std::min(must, group.segments.at(group.state.entries[0].index));
      const std::uint64_t may =
          std::min(must, group.written.empty() ? none : group.written[0].second);
      if (must <= asked || (may <= asked && std::ranges::count(named, id) > 0))
        pinning.push_back(id);
      lowest = std::min(lowest, may);
      highest = std::min(highest, must);
    }
    check(named == pinning, numbered("pinned_by names just the groups that pin segment ", asked));
    REQUIRE(use.first_needed() >= std::max(lowest, first_needed));
    first_needed = use.first_needed();
    REQUIRE(first_needed <= highest);
  }
};

TEST_CASE("5c.36 Any log gives its groups back, and keeps just the needed segments", "[5c.36]") {
  check_sequences<LogModel>(
      {&LogModel::append, &LogModel::vote, &LogModel::snapshot, &LogModel::restore}, 4000);
}
