// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/changes_model.hpp>

#include <patina/mvcc/compiled_rules.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/drawn_versions.hpp>

#include <algorithm>
#include <array>

namespace testkit::mvcc {
namespace {

using namespace patina::mvcc;

const Reach changes_reach("4i changes", {"all rows", "a part of the rows"});

// Classifies the rows of one key for a scan for changes: whether the key has changed, whether a
// lock blocks it, and which edge cases it covers.
struct KeyChanges {
  KeyChanges(const KeyHistory& key, const Scan& scan) {
    const auto passes = [&](Timestamp start) { return std::ranges::count(scan.passes, start) > 0; };
    for (const auto& [at, record] : key.records) {
      const bool is_between = at > *scan.since && at <= scan.at;
      if (record.kind == RecordKind::rollback) {
        has_rollback |= is_between;
        continue;
      }
      // A change is a put or an erase that was committed after `since`, and at or before `at`.
      const bool counts = is_between && !passes(record.start);
      has_changed |= counts;
      has_erase |= counts && record.kind == RecordKind::erase;
      has_early_start |= counts && record.start <= *scan.since;
      has_passed_record |= is_between && !counts;
      has_later_commit |= at > scan.at;
      has_commit_at_since |= at == *scan.since;
      has_commit_at_at |= at == scan.at;
    }
    const bool may_commit = key.lock && key.lock->min_commit <= scan.at;
    is_blocked = may_commit && !passes(key.lock->start);
    has_passed_lock = may_commit && !is_blocked;
    has_later_lock = key.lock && !may_commit;
  }

  Kinds kinds() const {
    return {{"changed", has_changed},
            {"erased", has_erase},
            {"changed by an older transaction", has_early_start},
            {"changed, and later again", has_changed && has_later_commit},
            {"changed only later", !has_changed && has_later_commit},
            {"a commit at `since`", has_commit_at_since},
            {"a commit at `at`", has_commit_at_at},
            {"only a rollback", !has_changed && has_rollback},
            {"only a passed record", !has_changed && has_passed_record},
            {"changed, and a passed record", has_changed && has_passed_record},
            {"only a lock in the way", !has_changed && is_blocked},
            {"changed, and a lock in the way", has_changed && is_blocked},
            {"a passed lock", has_passed_lock},
            {"a lock that commits later", has_later_lock}};
  }

  bool has_changed = false;
  bool is_blocked = false;
  bool has_erase = false;
  bool has_early_start = false;
  bool has_rollback = false;
  bool has_passed_record = false;
  bool has_later_commit = false;
  bool has_commit_at_since = false;
  bool has_commit_at_at = false;
  bool has_passed_lock = false;
  bool has_later_lock = false;
};

// Draws the `passes` of a scan: the start timestamps of up to three transactions that have a lock
// or a record, in any order and possibly with duplicates.
std::vector<Timestamp> draw_passes(const DrawnHistory& rows, Dice& dice) {
  std::vector<Timestamp> starts;
  for (const KeyHistory& key : rows.keys) {
    if (key.lock) starts.insert(starts.end(), 2, key.lock->start);
    for (const KeyHistory::Entry& entry : key.records) starts.push_back(entry.record.start);
  }
  std::vector<Timestamp> passes;
  for (std::size_t left = dice.below(4); left > 0 && !starts.empty(); --left)
    passes.push_back(starts[dice.below(starts.size())]);
  return passes;
}

void changes_on(const DrawnHistory& rows, Dice& dice, bool has_limit_zero) {
  if (!DrawnHistory::is_needed(dice)) return;
  const DrawnRange range = draw_range(rows, dice);
  Scan scan{range.begin, range.end, draw_boundary(rows, dice), 256, false, {}};
  scan.since = dice.one_in(4) ? rows.start + 12 : draw_boundary(rows, dice);
  if (*scan.since > scan.at) std::swap(*scan.since, scan.at);
  scan.limit = std::array<std::uint64_t, 6>{256, 1, 2, 3, UINT64_MAX, 1}[dice.below(6)];
  if (has_limit_zero) scan.limit = 0;
  scan.passes = draw_passes(rows, dice);
  std::string passes = scan.passes.empty() ? "" : ", passing";
  for (const Timestamp start : scan.passes) passes += " " + to_string(start);
  step("on these rows, ask for the changes in " + range.show() + " since " +
       to_string(*scan.since) + " up to " + to_string(scan.at) + numbered(", limit ", scan.limit) +
       passes);

  std::vector<Scan::Row> expected_rows;
  for (const KeyHistory& key : rows.keys) {
    if (!range.contains(key.name)) continue;
    const KeyChanges found(key, scan);
    changes_reach.count(scan.limit < rows.keys.size() ? "a part of the rows" : "all rows", found);
    // If a key has certainly changed, its row must name no blocker, even if the key is locked.
    if (found.has_changed)
      expected_rows.push_back({key.name, "", std::nullopt});
    else if (found.is_blocked)
      expected_rows.push_back({key.name, "", Blocker{key.name, *key.lock}});
  }
  const Scan::Answer answer = compiled::changes(rows.view(), scan);
  // The answer must list at most `limit` rows in key order, and must set `has_more` if more rows
  // follow.
  const std::size_t all = expected_rows.size();
  std::uint64_t shown = scan.limit;
  if (answer.has_more && !answer.rows.empty())
    shown = std::min<std::uint64_t>(shown, answer.rows.size());
  if (shown < all) expected_rows.resize(shown);
  REQUIRE(answer.rows == expected_rows);
  if (shown < all) REQUIRE(answer.has_more);
}

}  // namespace

void check_changes(Dice& dice) {
  const DrawnHistory rows(dice, draw_versions);
  for (int scans = 0; scans < 5; ++scans) changes_on(rows, dice, false);
  changes_on(rows, dice, true);
}

}  // namespace testkit::mvcc
