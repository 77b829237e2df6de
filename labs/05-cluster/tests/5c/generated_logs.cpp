// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5c: random logs. group_log_model.hpp models the contracts in recovery.hpp and log_use.hpp. This
// file first has the checks against that model, and then the generator of the records.
#include <patina/cluster/log_use.hpp>
#include <patina/cluster/recovery.hpp>
#include <testkit/by_field.hpp>
#include <testkit/cluster/drawn_records.hpp>
#include <testkit/cluster/group_log_model.hpp>
#include <testkit/reach.hpp>

using namespace testkit;
using namespace testkit::cluster;

struct LogModel {
  std::map<GroupId, GroupModel> groups;
  std::vector<std::pair<LogRecord, std::uint64_t>> log;  // each record with its segment
  LogUse use;
  // The contract: "first_needed() never falls", not even below its value for an empty log.
  std::uint64_t first_needed_before = use.first_needed();

  void write(const LogRecord& record, std::uint64_t segment) {
    std::visit([&](const auto& what) { groups[record.group].take(what, segment); }, record.what);
    log.emplace_back(record, segment);
    use.note(record, segment);
  }

  void check_recovery() const {
    Recovery recovery;
    for (const auto& [record, segment] : log) recovery.take(record);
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

  std::uint64_t first_to_keep() const {
    std::uint64_t first = no_segment;
    for (const auto& [id, group] : groups) first = std::min(first, group.must_keep());
    return first;
  }

  void check_first_needed() {
    if (log.empty()) return;
    const std::uint64_t must_keep = first_to_keep();
    std::uint64_t may_keep = no_segment;
    for (const auto& [id, group] : groups) may_keep = std::min(may_keep, group.may_keep());
    const std::uint64_t first_needed = use.first_needed();
    REQUIRE(first_needed <= must_keep);
    REQUIRE(first_needed >= may_keep);
    REQUIRE(first_needed >= first_needed_before);
    first_needed_before = first_needed;
  }
};

// The state of one group in the log, for measuring which states the operations cover.
struct GroupInLog {
  const LogModel& model;
  GroupId id;
  bool was_cut;

  Kinds kinds() const {
    const auto found = model.groups.find(id);
    const GroupModel group = found == model.groups.end() ? GroupModel() : found->second;
    const auto& [hard_state, snapshot, entries] = group.state;
    const bool is_new = group.must_keep() == no_segment;
    return {{"an empty log", model.log.empty()},
            {"only other groups", is_new && !model.log.empty()},
            {"no hard state", !is_new && group.state_segment == no_segment},
            {"no entries", !is_new && entries.empty()},
            {"entries without a snapshot", !entries.empty() && !snapshot},
            {"entries after a snapshot", !entries.empty() && snapshot},
            {"overwritten entries", group.written.size() > entries.size()},
            {"missing entries", group.has_gap()},
            {"a Restored is the last record",
             !is_new && model.log.back().first.group == id &&
                 std::holds_alternative<Restored>(model.log.back().first.what)},
            {"segments were removed", was_cut}};
  }
};

// The pairs of an operation and a state that cannot occur, for measuring coverage: a group without
// entries can neither replace entries nor take a snapshot before its last entry.
static Reach::Pairs pairs_that_need_entries() {
  Reach::Pairs pairs;
  for (const char* const operation :
       {"replace entries", "own snapshot before the end", "leader's snapshot before the end"})
    for (const char* const kind : {"an empty log", "only other groups", "no entries"})
      pairs.emplace_back(operation, kind);
  return pairs;
}

static const Reach reach("5c logs",
                         {"hard state", "next entries", "replace entries", "entries after a gap",
                          "own snapshot", "own snapshot before the end", "leader's snapshot",
                          "leader's snapshot before the end", "Restored", "finish", "first_needed",
                          "pinned_by"},
                         pairs_that_need_entries());

struct LogGenerator {
  std::optional<LogModel> model{std::in_place};  // a restart makes a new one
  std::size_t groups_max;
  std::size_t lossy;  // the index of the group whose entries may have gaps
  std::uint64_t segment;
  DrawnIds ids;
  std::size_t next_recovery = 0;  // check recovery again when the log has this many records
  bool was_cut = false;

  explicit LogGenerator(Dice& dice)
      : groups_max(1 + dice.size(dice.one_in(3) ? 300 : 2)),
        lossy(dice.below(groups_max + 1)),
        segment(draw_number(dice)),
        ids(dice) {
    compare();
  }

  void count(const char* operation, GroupId id) const {
    reach.count(operation, GroupInLog{*model, id, was_cut});
  }

  // Picks a random group. It may also advance the log to a later segment.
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
    const GroupModel& group = model->groups[id];
    Index first = group.last() + 1;
    if (dice.one_in(3)) first = first - dice.size(group.last() - group.base);
    if (id.value() == ids[lossy] - 1 && dice.one_in(3)) first = first + dice.size(256);
    const Index last = first + (dice.one_in(40) ? dice.size(300) : dice.below(3));
    const char* const operation = first <= group.last() ? "replace entries" : "next entries";
    count(first > group.last() + 1 ? "entries after a gap" : operation, id);
    announce(id, numbered("entries ", first.value()) + numbered(" to ", last.value()));
    for (Index i = first; i <= last; ++i) model->write({id, draw_entry(i, dice)}, segment);
  }

  void vote(Dice& dice) {
    const GroupId id = draw_group(dice);
    announce(id, "a hard state");
    count("hard state", id);
    model->write({id, draw_state(dice)}, segment);
  }

  void snapshot(Dice& dice) {
    const GroupId id = draw_group(dice);
    const GroupModel& group = model->groups[id];
    const bool keeps_log = !dice.one_in(3);
    Index base = std::max(Index{1}, group.base + dice.below(group.last() - group.base + 2));
    if (dice.one_in(8)) base = std::max(base, Index{draw_number(dice)});
    const std::uint64_t term = 1 + dice.below(2);
    announce(id, numbered(keeps_log ? "own snapshot " : "leader's snapshot ", base.value()) +
                     numbered(" of term ", term));
    if (base < group.last())
      count(keeps_log ? "own snapshot before the end" : "leader's snapshot before the end", id);
    else
      count(keeps_log ? "own snapshot" : "leader's snapshot", id);
    model->write({id, KeptSnapshot{snapshot_up_to(base, term), keeps_log}}, segment);
  }

  void restore(Dice& dice) {
    const GroupId id = draw_group(dice);
    const std::array bases = {Index{}, Index{draw_number(dice)}, model->groups[id].base};
    const Index base = bases[dice.below(3)];
    Restored whole{draw_state(dice), nullptr, {}};
    if (base != Index{}) whole.snapshot = snapshot_up_to(base);
    const Index last = base + dice.size(dice.one_in(20) ? 300 : 3);
    for (Index i = base + 1; i <= last; ++i) whole.entries.push_back(draw_entry(i, dice));
    announce(id, numbered("Restored, ", base.value()) + numbered(" to ", last.value()));
    count("Restored", id);
    model->write({id, whole}, segment);
  }

  // Simulates a restart: the node removes segments that no group needs, crashes, and reads the
  // remaining segments. This tests two things: "a group's first entries may be missing", and a new
  // LogUse gets many calls of note() before its first query.
  void restart(Dice& dice) {
    if (model->log.empty()) return;
    const std::uint64_t removable = model->first_to_keep() - model->log.front().second;
    if (removable == 0) return;
    const std::uint64_t first = model->first_to_keep() - dice.below(removable);
    step(numbered("remove the segments before ", first) + ", and restart");
    const auto log = std::move(model->log);
    model.emplace();
    for (const auto& [record, its_segment] : log)
      if (its_segment >= first) model->write(record, its_segment);
    was_cut = true;
    next_recovery = 0;
  }

  // Counts a query in the coverage measurement. A query concerns every group, even one without
  // records, so it is counted once for each of the first three groups.
  void count_query(const char* query) const {
    for (std::size_t n = 0; n < std::min<std::size_t>(groups_max, 3); ++n)
      count(query, GroupId{ids[n] - 1});
  }

  // Checking recovery reads the whole log, so the longer the log is, the less often the test does
  // it.
  void compare() {
    const std::size_t size = model->log.size();
    if (size >= next_recovery) {
      count_query("finish");
      model->check_recovery();
      next_recovery = size < 50 ? size + 1 : size + size / 4;
    }
    const RuleScope scope("log.cut");
    count_query("pinned_by");
    count_query("first_needed");
    model->check_pinned_by(segment + 1 - Dice(size).size(std::min<std::uint64_t>(segment, 500)));
    model->check_first_needed();
  }
};

TEST_CASE("5c.36 Any log gives its groups back, and keeps just the needed segments", "[5c.36]") {
  using Draw = LogGenerator;
  check_sequences<Draw>(
      {&Draw::append, &Draw::vote, &Draw::snapshot, &Draw::restore, &Draw::restart}, 6000,
      Shrink::numbers);
}
