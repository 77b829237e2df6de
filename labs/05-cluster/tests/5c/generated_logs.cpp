// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5c: random logs. First come the contracts in recovery.hpp and log_use.hpp as a model, and then
// the generator of its records.
#include <patina/cluster/log_use.hpp>
#include <patina/cluster/recovery.hpp>
#include <testkit/by_field.hpp>
#include <testkit/cluster/drawn_records.hpp>

using namespace testkit;
using namespace testkit::cluster;

constexpr std::uint64_t no_segment = UINT64_MAX;

// What the log says about one group, and in which segments.
struct GroupModel {
  Restored state;
  Index base;       // of the snapshot
  Index after_gap;  // a recovery may have given up the entries before this one
  std::uint64_t state_segment = no_segment;
  std::uint64_t snapshot_segment = no_segment;
  std::map<Index, std::uint64_t> segments;               // where each index was written last
  std::vector<std::pair<Index, std::uint64_t>> written;  // also the overwritten entries

  Index last() const { return state.entries.empty() ? base : state.entries.back().index; }
  bool has_gap() const { return last() - base != state.entries.size(); }
  bool had_gap() const { return after_gap > base + 1; }

  // A hard state replaces the one before.
  void take(const HardState& hard_state, std::uint64_t segment) {
    state.hard_state = hard_state;
    state_segment = segment;
  }

  // An entry replaces the one at its index, and removes all later ones.
  void take(const Entry& added, std::uint64_t segment) {
    if (added.index > last() + 1 || added.index < after_gap) after_gap = added.index;
    while (last() >= added.index) state.entries.pop_back();
    state.entries.push_back(added);
    segments[added.index] = segment;
    written.emplace_back(added.index, segment);
  }

  // A snapshot replaces the entries up to its index. Later ones stay only with keeps_log.
  void take(const KeptSnapshot& kept, std::uint64_t segment) {
    state.snapshot = kept.snapshot;
    base = kept.snapshot->index;
    snapshot_segment = segment;
    const auto goes = [&](Index index) { return index <= base || !kept.keeps_log; };
    std::erase_if(state.entries, [&](const Entry& each) { return goes(each.index); });
    std::erase_if(written, [&](const auto& each) { return goes(each.first); });
    if (!kept.keeps_log) after_gap = {};
  }

  // A Restored replaces all earlier records.
  void take(const Restored& whole, std::uint64_t segment) {
    *this = GroupModel();
    take(whole.hard_state, segment);
    if (whole.snapshot) take(KeptSnapshot{whole.snapshot}, segment);
    for (const Entry& each : whole.entries) take(each, segment);
  }

  // A group needs its newest hard state, its newest snapshot, and the entries after that.
  std::uint64_t must_keep() const {
    const std::uint64_t first = std::min(state_segment, snapshot_segment);
    if (state.entries.empty()) return first;
    return std::min(first, segments.at(state.entries.front().index));
  }

  // An entry that was only overwritten may still count as needed.
  std::uint64_t may_keep() const {
    if (written.empty()) return must_keep();
    return std::min(must_keep(), written.front().second);
  }
};

struct LogModel {
  std::map<GroupId, GroupModel> groups;
  std::vector<LogRecord> log;
  LogUse use;
  std::uint64_t first_needed_before = 0;

  void write(const LogRecord& record, std::uint64_t segment) {
    std::visit([&](const auto& what) { groups[record.group].take(what, segment); }, record.what);
    log.push_back(record);
    use.note(log.back(), segment);
  }

  void check_recovery() const {
    Recovery recovery;
    for (const LogRecord& record : log) recovery.take(record);
    const auto found = std::move(recovery).finish();
    if (!found) {
      const auto had_gap = [](const auto& each) { return each.second.had_gap(); };
      return check(std::ranges::any_of(groups, had_gap), "a log without a gap gives its groups");
    }
    REQUIRE(found->size() == groups.size());
    for (const auto& [id, group] : groups) {
      check(!group.has_gap(), "a gap is damage");
      REQUIRE(found->contains(id));
      check_state(id, found->at(id), group.state);
    }
  }

  static void check_state(GroupId id, const Restored& found, const Restored& expected) {
    if (encode_record({id, found}) == encode_record({id, expected})) return;
    step(numbered("recover group ", id.value()));
    REQUIRE(by_field(found.hard_state) == by_field(expected.hard_state));
    REQUIRE(found.entries.size() == expected.entries.size());
    if (found.entries == expected.entries)
      broke_rule("its snapshot is not the newest one");
    else
      broke_rule("one of its entries is not the newest one at that index");
  }

  void check_pinned_by(std::uint64_t segment) {
    const std::vector<GroupId> named = use.pinned_by(segment);
    std::vector<GroupId> pinning;
    for (const auto& [id, group] : groups) {
      const bool may_pin = group.may_keep() <= segment;
      if (group.must_keep() <= segment || (may_pin && std::ranges::count(named, id) > 0))
        pinning.push_back(id);
    }
    if (named != pinning) step(numbered("ask who pins segment ", segment));
    REQUIRE(by_field(named) == by_field(pinning));
  }

  void check_first_needed() {
    std::uint64_t may_keep = no_segment;
    std::uint64_t must_keep = no_segment;
    for (const auto& [id, group] : groups) {
      may_keep = std::min(may_keep, group.may_keep());
      must_keep = std::min(must_keep, group.must_keep());
    }
    const std::uint64_t first_needed = use.first_needed();
    REQUIRE(first_needed <= must_keep);
    REQUIRE(first_needed >= may_keep);
    REQUIRE(first_needed >= first_needed_before);
    first_needed_before = first_needed;
  }
};

struct LogGenerator {
  LogModel model;
  std::size_t groups_max;
  std::size_t lossy;  // this group may leave entries out
  std::uint64_t segment;
  DrawnIds ids;
  std::size_t next_recovery = 0;  // when the log is longer than this

  explicit LogGenerator(Dice& dice)
      : groups_max(1 + dice.size(dice.one_in(3) ? 300 : 2)),
        lossy(dice.below(groups_max + 1)),
        segment(draw_number(dice)),
        ids(dice) {}

  // The log may move on to a later segment, too.
  GroupId draw_group(Dice& dice) {
    const GroupId id{ids[dice.below(groups_max)] - 1};
    segment += dice.below(3);
    return id;
  }

  void announce(GroupId id, const std::string& record) const {
    step(numbered("segment ", segment) + numbered(", group ", id.value()) + ": " + record);
  }

  void append(Dice& dice) {
    const GroupId id = draw_group(dice);
    const GroupModel& group = model.groups[id];
    Index first = group.last() + 1;
    if (dice.one_in(5)) first = first - dice.size(group.last() - group.base);
    if (id.value() == ids[lossy] - 1 && dice.one_in(5)) first = first + dice.size(256);
    const Index last = first + (dice.one_in(40) ? dice.size(300) : 0);
    announce(id, numbered("entries ", first.value()) + numbered(" to ", last.value()));
    for (Index i = first; i <= last; ++i) model.write({id, draw_entry(i, dice)}, segment);
  }

  void vote(Dice& dice) {
    const GroupId id = draw_group(dice);
    announce(id, "a hard state");
    model.write({id, draw_state(dice)}, segment);
  }

  void snapshot(Dice& dice) {
    const GroupId id = draw_group(dice);
    const GroupModel& group = model.groups[id];
    const bool keeps_log = !dice.one_in(3);
    Index base = std::max(Index{1}, group.base + dice.below(group.last() - group.base + 2));
    if (dice.one_in(8)) base = std::max(base, Index{draw_number(dice)});
    const std::uint64_t term = 1 + dice.below(2);
    announce(id, numbered(keeps_log ? "own snapshot " : "leader's snapshot ", base.value()) +
                     numbered(" of term ", term));
    model.write({id, KeptSnapshot{snapshot_up_to(base, term), keeps_log}}, segment);
  }

  void restore(Dice& dice) {
    const GroupId id = draw_group(dice);
    const std::array bases = {Index{}, Index{draw_number(dice)}, model.groups[id].base};
    const Index base = bases[dice.below(3)];
    Restored whole{draw_state(dice), nullptr, {}};
    if (base != Index{}) whole.snapshot = snapshot_up_to(base);
    const Index last = base + dice.size(dice.one_in(20) ? 300 : 3);
    for (Index i = base + 1; i <= last; ++i) whole.entries.push_back(draw_entry(i, dice));
    announce(id, numbered("Restored, ", base.value()) + numbered(" to ", last.value()));
    model.write({id, whole}, segment);
  }

  // A recovery reads the whole log, so a long one is recovered less often.
  void compare() {
    const std::size_t size = model.log.size();
    if (size > next_recovery) {
      model.check_recovery();
      next_recovery = size < 50 ? size : size + size / 4;
    }
    const RuleScope scope("log.cut");
    model.check_pinned_by(segment + 1 - Dice(size).size(std::min<std::uint64_t>(segment, 500)));
    model.check_first_needed();
  }
};

TEST_CASE("5c.36 Any log gives its groups back, and keeps just the needed segments", "[5c.36]") {
  using Draw = LogGenerator;
  check_sequences<Draw>({&Draw::append, &Draw::vote, &Draw::snapshot, &Draw::restore}, 4000,
                        Shrink::numbers);
}
