// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/collect_model.hpp>

#include <patina/mvcc/compiled_rules.hpp>
#include <patina/mvcc/key.hpp>
#include <patina/mvcc/safepoint.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/drawn_versions.hpp>
#include <testkit/mvcc/spoken.hpp>

#include <algorithm>
#include <array>

namespace testkit::mvcc {
namespace {

using namespace patina::mvcc;
using patina::storage::Batch;
using patina::storage::Family;

const Reach collect_reach("4j rules", {"close", "locks", "remove", "remove in small pages"});

// Returns true iff garbage collection must remove this record. By the contract, all records at or
// before the safepoint are removed, with one exception: the key's newest version at or before the
// safepoint is kept if that version is a put.
bool is_garbage(const KeyHistory& key, const KeyHistory::Entry& entry, Timestamp safepoint) {
  if (entry.at > safepoint) return false;
  return entry.record.kind != RecordKind::put || key.version_at(safepoint)->at != entry.at;
}

struct KeyAtSafepoint {
  const KeyHistory& key;
  Timestamp safepoint;

  Kinds kinds() const {
    const KeyHistory::Entry* const seen = key.version_at(safepoint);
    const bool is_erased = seen != nullptr && seen->record.kind == RecordKind::erase;
    const bool has_older = seen != nullptr && key.version_at(seen->at - 1) != nullptr;
    bool has_top_rollback = false;
    bool has_long_garbage = false;
    for (const KeyHistory::Entry& entry : key.records) {
      if (!is_garbage(key, entry, safepoint)) continue;
      has_top_rollback |= seen != nullptr && entry.at > seen->at;
      has_long_garbage |= key.long_values.contains(entry.record.start);
    }
    return {{"no records", key.records.empty()},
            {"only newer records", !key.records.empty() && key.records.back().at > safepoint},
            {"a put above older versions", !is_erased && has_older},
            {"an erase above older versions", is_erased && has_older},
            {"a lone erase", is_erased && seen == &key.records.back()},
            {"a rollback above the version that stays", has_top_rollback},
            {"a version at the safepoint", seen != nullptr && seen->at == safepoint},
            {"a long value that goes", has_long_garbage},
            {"an old lock", key.lock && key.lock->start < safepoint},
            {"a lock at the safepoint", key.lock && key.lock->start == safepoint},
            {"a young lock", key.lock && key.lock->start > safepoint},
            {"a pessimistic lock", key.lock && is_held(*key.lock)}};
  }
};

// Draws the rows. In half of the cases the store already has a safepoint. It may be earlier than
// the request's, or later, as if another collector had set it.
void draw_store(DrawnHistory& rows, Dice& dice) {
  draw_versions(rows, dice);
  const Timestamp stored = draw_boundary(rows, dice);
  if (!dice.one_in(2)) return;
  rows.safepoint = stored;
  step("the store has the safepoint " + to_string(stored));
}

class CollectCase {
 public:
  CollectCase(const DrawnHistory& rows, Collect::Step what, Dice& dice)
      : rows_(rows), range_(draw_range(rows, dice)) {
    static constexpr std::array<std::uint64_t, 7> limits = {1024, 1, 2, 3, 5, UINT64_MAX, 1};
    page_ = {what, draw_boundary(rows, dice), range_.begin, range_.end};
    page_.limit = limits[dice.below(limits.size())];
  }

  // Tests the step `close`. It must write the safepoint (safepoint.hpp), but must never replace the
  // stored safepoint with an earlier one.
  void close() {
    begin("mvcc.safepoint", "close");
    const auto [batch, answer] = compiled::collect(rows_.view(), page_);
    const Timestamp stored_safepoint = safepoint_in(batch).value_or(rows_.safepoint);
    REQUIRE(stored_safepoint == std::max(rows_.safepoint, page_.safepoint));
    for (const patina::storage::Change& change : batch.changes())
      check(change.key == safepoint_row, "`close` writes only the safepoint");
  }

  // Tests the step `locks`. It must list the locks of all transactions that began at or before the
  // safepoint.
  void tell_locks() {
    begin("mvcc.locks-first", "locks");
    std::vector<Blocker> told_locks;
    for (bool has_more = true; has_more;) {
      const auto [batch, answer] = compiled::collect(rows_.view(), page_);
      rows_.expect_rows(batch, rows_.keys);
      told_locks.insert(told_locks.end(), answer.locks.begin(), answer.locks.end());
      has_more = turn_page(answer, false);
    }
    std::vector<Blocker> old_locks;
    for (const KeyHistory& key : rows_.keys)
      if (range_.contains(key.name) && key.lock && key.lock->start <= page_.safepoint)
        old_locks.push_back({key.name, *key.lock});
    std::ranges::sort(told_locks, {}, &Blocker::key);
    REQUIRE(told_locks == old_locks);
  }

  void remove() {
    begin("mvcc.collect-removes", page_.limit <= 5 ? "remove in small pages" : "remove");
    const auto engine = rows_.engine_after(Batch());
    DrawnHistory::Keys left = rows_.keys;
    Batch all;
    for (bool has_more = true; has_more;) {
      const auto [batch, answer] = compiled::collect(*engine->view(), page_);
      step_about("mvcc.collect-removes", "the page from \"" + printable(page_.begin) +
                                             "\" answers: " + printable(details_of(answer)));
      REQUIRE(engine->write(batch).has_value());
      all.add(batch);
      std::uint64_t records_gone = 0;
      const auto view = engine->view();
      for (std::size_t i = 0; i < left.size() && !batch.is_empty(); ++i)
        records_gone += follow(rows_.keys[i], left[i], *view);
      REQUIRE(answer.removed == records_gone);
      has_more = turn_page(answer, records_gone > 0);
    }
    for (std::size_t i = 0; i < left.size(); ++i) {
      for (const KeyHistory::Entry& entry : left[i].records)
        if (goes(rows_.keys[i], entry))
          fail(left[i], entry, "is garbage, but stays after the last page");
    }
    rows_.expect_rows(all, left);
  }

 private:
  void begin(const char* rule, const char* operation) const {
    step_about(rule, std::string("on these rows, `") + operation + "` with the safepoint " +
                         to_string(page_.safepoint) + ", in " + range_.show() +
                         numbered(", limit ", page_.limit));
    for (const KeyHistory& key : rows_.keys)
      if (range_.contains(key.name))
        collect_reach.count(operation, KeyAtSafepoint{key, page_.safepoint});
  }

  bool goes(const KeyHistory& key, const KeyHistory::Entry& entry) const {
    return range_.contains(key.name) && is_garbage(key, entry, page_.safepoint);
  }

  static void fail(const KeyHistory& key, const KeyHistory::Entry& entry, const char* what) {
    broke_rule("the " + std::string(name_of(entry.record.kind)) + " of \"" + printable(key.name) +
               "\" at " + to_string(entry.at) + " " + what);
  }

  // Removes from the model `left` the records that are no longer in `view`, and returns their
  // number. It fails the test if one of them was not garbage.
  std::size_t follow(const KeyHistory& drawn, KeyHistory& left,
                     const patina::storage::View& view) const {
    const RuleScope scope("mvcc.collect-keeps");
    const std::size_t gone = std::erase_if(left.records, [&](const KeyHistory::Entry& entry) {
      if (view.get(Family::write, encode_version(left.name, entry.at))) return false;
      if (!goes(drawn, entry)) fail(drawn, entry, "is removed, but this request must leave it");
      left.long_values.erase(entry.record.start);
      return true;
    });
    // An erase must not be removed while an older put remains, or that put becomes visible again.
    if (left.value_at(page_.safepoint) && !drawn.value_at(page_.safepoint))
      fail(left, *left.version_at(page_.safepoint), "can be read again: its erase went before it");
    return gone;
  }

  // Moves on to the next page, and returns false if there is none. By the contract, each page must
  // make progress even with a limit of 1, so that a caller who keeps requesting pages finishes.
  bool turn_page(const Collect::Answer& answer, bool has_removed) {
    if (!answer.next || broken_rules() > 0) return false;
    const bool makes_progress = has_removed || *answer.next > page_.begin;
    check(makes_progress, "mvcc.collect-pages",
          "a page removes a record, or its `next` is after its `begin`");
    check(++pages_ < 100, "mvcc.collect-pages", "the step comes to its end, page by page");
    page_.begin = *answer.next;
    return broken_rules() == 0;
  }

  const DrawnHistory& rows_;
  DrawnRange range_;
  Collect page_;
  int pages_ = 0;
};

// Checks is_too_late() against the table at the top of collect.hpp. For each kind of request, that
// table names the one timestamp to compare with the safepoint. The request's other timestamps are
// often later here, so that a solution which compares the wrong timestamp fails.
void check_lateness(Dice& dice) {
  const Timestamp safepoint{dice.one_in(2) ? 1ULL << (32 + dice.below(31)) : 30};
  Timestamp at = safepoint + 2 - dice.below(5);
  if (dice.one_in(4)) at = Timestamp{dice.one_in(2) ? 2 : UINT64_MAX - 9};
  const Timestamp later = at + 1 + dice.below(8);
  Prewrite prewrite{at, "a", {{LockKind::put, "a", "x"}}, 1000, dice.one_in(2)};
  if (dice.one_in(2)) prewrite.for_update = later;
  if (dice.one_in(3)) prewrite.secondaries.emplace();
  Scan scan{"", std::nullopt, at, 10, dice.one_in(2), {}};
  if (dice.one_in(3) && !scan.is_backward) scan.since = at;
  const auto commit = dice.one_in(2) ? std::nullopt : std::optional(later);
  const auto collect_step = static_cast<Collect::Step>(dice.below(3));
  const bool is_old = at <= safepoint;
  const std::array<std::pair<Request, bool>, 12> table = {
      {{Get{"a", at, {}}, at < safepoint},
       {scan, at < safepoint},
       {prewrite, is_old},
       {Commit{at, later, {"a"}}, is_old},
       {Rollback{at, {"a"}}, is_old},
       {Hold{at, "a", later, 1000}, is_old},
       {CheckStatus{"a", at, at, later, dice.one_in(2)}, false},
       {Resolve{at, commit, {"a"}}, false},
       {Heartbeat{"a", at, 1000}, false},
       {CheckSecondaries{at, {"a"}, dice.one_in(2)}, false},
       {Release{at, {"a"}}, false},
       {Collect{collect_step, at, "", std::nullopt}, false}}};
  for (const auto& [request, is_late] : table) {
    if (compiled::is_too_late(request, safepoint) == is_late) continue;
    const RuleScope scope("mvcc.safepoint");
    return broke_rule("with the safepoint " + moment_of(safepoint) + ", is_too_late must be " +
                      (is_late ? "true" : "false") + " for " + details_of(request));
  }
}

}  // namespace

void check_collect(Dice& dice) {
  // One random number for each request decides whether it is sent, so that shrinking can drop the
  // requests that the failure does not need.
  std::array<bool, 6> is_needed{};
  for (bool& each : is_needed) each = DrawnHistory::is_needed(dice);
  const DrawnHistory rows(dice, draw_store);
  for (std::size_t i = 0; i < 3; ++i) {
    CollectCase removing(rows, Collect::Step::remove, dice);
    if (is_needed[i] && broken_rules() == 0) removing.remove();
  }
  CollectCase telling(rows, Collect::Step::locks, dice);
  if (is_needed[3] && broken_rules() == 0) telling.tell_locks();
  CollectCase closing(rows, Collect::Step::close, dice);
  if (is_needed[4] && broken_rules() == 0) closing.close();
  if (is_needed[5] && broken_rules() == 0) check_lateness(dice);
}

}  // namespace testkit::mvcc
