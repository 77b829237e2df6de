// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4c: requests with thousands of keys, and requests on random rows.
#include <patina/mvcc/commit.hpp>
#include <patina/mvcc/prewrite.hpp>
#include <testkit/catch.hpp>
#include <testkit/mvcc/drawn_history.hpp>
#include <testkit/mvcc/drawn_table.hpp>
#include <testkit/mvcc/prewrite_findings.hpp>
#include <testkit/work.hpp>

using namespace testkit;
using namespace patina::mvcc;
using testkit::mvcc::add_ordinary_lock;
using testkit::mvcc::DrawnHistory;
using testkit::mvcc::DrawnTable;
using testkit::mvcc::KeyHistory;
using testkit::mvcc::PrewriteFindings;

TEST_CASE("4c.34 A large request handles all keys, and takes no more work for each", "[4c.34]") {
  check_work([](Meter& meter) {
    Prewrite first{Timestamp{10}, std::string(300, 'p'), {}, 1000, false};
    Commit second{Timestamp{10}, Timestamp{20}, {}};
    for (int i = 0; i < meter.size(); ++i)
      first.mutations.push_back({LockKind::put, second.keys.emplace_back(numbered("k", i)), "x"});
    Prewrite rival = first;
    rival.start = Timestamp{30};
    rival.is_whole = true;
    testkit::mvcc::Table table;
    const auto expect = [&](const char* what, std::size_t rows_per_key, const auto& rule) {
      const auto view = table.view();
      decltype(rule(*view)) result;
      meter.all(what, [&] { result = rule(*view); });
      step(what);
      REQUIRE(result.batch.changes().size() >= rows_per_key * second.keys.size());
      return table.apply(result);
    };
    expect("prewrite", 1, [&](auto& view) { return prewrite(view, first, {}); });
    expect("prewrite again", 0, [&](auto& view) { return prewrite(view, first, {}); });
    const auto at_once = [&](auto& view) { return prewrite(view, rival, {}); };
    const auto blockers = expect("meet the locks", 0, at_once).blockers;
    check(std::ranges::equal(blockers, second.keys, {}, &Blocker::key), "mvcc.conflict",
          "it names all, in order");
    check(blockers.at(0).lock.primary == first.primary, "mvcc.prewrite",
          "a lock has the whole primary key");
    expect("commit", 2, [&](auto& view) { return commit(view, second); });
    expect("commit again", 0, [&](auto& view) { return commit(view, second); });
    REQUIRE(expect("commit in one phase", 1, at_once).committed.has_value());
  });
}

// The answer that the table in prewrite.hpp requires. Only one key, `rows.odd`, can be an obstacle.
static Prewrite::Answer expected_prewrite(const DrawnTable& rows) {
  const std::string& key = rows.odd.name;
  Prewrite::Answer answer;
  switch (rows.odd.fate) {
    case DrawnTable::committed:
      step_about("mvcc.late-prewrite", "prewrite after the transaction's own commit");
      answer.committed = rows.at(2);
      break;
    case DrawnTable::rolled_back:
      step_about("mvcc.late-prewrite", "prewrite after the transaction's own rollback");
      answer.conflict = {key, rows.start, rows.start};
      break;
    case DrawnTable::overwritten:
      step_about("mvcc.conflict", "prewrite: another commit since the start is a conflict");
      answer.conflict = {key, rows.at(-1), rows.at(3)};
      break;
    case DrawnTable::blocked:
      step_about("mvcc.conflict", "prewrite: the lock of another transaction is a blocker");
      answer.blockers = {{key, lock_on(*rows.table.view(), key).value()}};
      break;
    case DrawnTable::locked:
      step_about("mvcc.late-prewrite", "prewrite again: the transaction's own lock stays");
      break;
    case DrawnTable::untouched:
      step("prewrite: nothing is in the way");
      break;
  }
  return answer;
}

static void check_prewrite(DrawnTable& rows, std::uint64_t ttl_ms) {
  using enum DrawnTable::Fate;
  Prewrite request{rows.start, "a", {}, ttl_ms, false};
  for (const auto& key : rows.keys) {
    const LockKind kind = key.value.empty() ? LockKind::erase : LockKind::put;
    request.mutations.push_back({kind, key.name, testkit::mvcc::long_text(key.value)});
  }
  const auto before = rows.table.view();
  const bool is_new = rows.are_all({untouched});
  Prewrite::Answer expected = expected_prewrite(rows);
  const auto result = prewrite(*before, request, rows.at(1));
  REQUIRE(result.answer == expected);
  if (rows.are_all({untouched, locked})) {
    rows.expect(result.batch, {untouched}, locked);
    const Lock lock = lock_on(*rows.table.view(), rows.odd.name).value();
    REQUIRE(lock.ttl_ms == (rows.odd.fate == locked ? 1000 : request.ttl_ms));
    REQUIRE(lock.min_commit == std::clamp(lock.min_commit, rows.start + 1, rows.start + 2));
  } else {
    rows.expect(result.batch);
  }

  step_about("mvcc.one-phase",
             "suppose it had been whole, after a read at " + DrawnTable::show(rows.at(1)));
  request.is_whole = true;
  if (is_new) expected.committed = computed_after(rows.at(1));
  REQUIRE(prewrite(*before, request, rows.at(1)).answer.committed == expected.committed);
}

static void check_early_commit(DrawnTable& rows) {
  Lock lock = lock_on(*rows.table.view(), rows.odd.name).value();
  lock.min_commit = rows.at(2);
  rows.table.add_lock(rows.odd.name, lock);
  step_about("mvcc.min-commit", "a reader raises the key's min_commit to " +
                                    DrawnTable::show(rows.at(2)) + "; commit before it");
  const auto result = commit(*rows.table.view(), {rows.start, rows.at(1), rows.names});
  REQUIRE(result.answer.min_commit == lock.min_commit);
  rows.expect(result.batch);
}

static void check_commit(DrawnTable& rows) {
  using enum DrawnTable::Fate;
  step_about("mvcc.commit", "commit at " + DrawnTable::show(rows.at(2)));
  const auto result = commit(*rows.table.view(), {rows.start, rows.at(2), rows.names});
  if (rows.are_all({locked, committed})) {
    REQUIRE(result.answer.outcome == Commit::Outcome::committed);
    rows.expect(result.batch, {locked}, committed);
  } else {
    REQUIRE(result.answer.outcome == Commit::Outcome::rolled_back);
    rows.expect(result.batch);
  }
}

// Coverage: records which of these operations the random tests run in which kinds of state
// (testkit/reach.hpp). drawn_history.cpp defines the kinds.
static const Reach reach("4c", {"prewrite", "prewrite in one phase", "commit"},
                         // These pairs are not tested here. A transaction with pessimistic locks
                         // sets `for_update` in its Prewrite, and task 4g handles that case.
                         {{"prewrite", "own pessimistic lock"},
                          {"prewrite in one phase", "own pessimistic lock"}});

static const char* rule_of(const PrewriteFindings& findings, bool is_whole) {
  const auto is_own_rollback = [](const Prewrite::Conflict& conflict) {
    return conflict.with == conflict.committed;
  };
  if (findings.committed || std::ranges::any_of(findings.conflicts, is_own_rollback))
    return "mvcc.late-prewrite";
  if (!findings.may_lock()) return "mvcc.conflict";
  if (is_whole) return "mvcc.one-phase";
  return findings.has_own_lock ? "mvcc.late-prewrite" : "mvcc.prewrite";
}

static void prewrite_on(const DrawnHistory& rows, Dice& dice, bool is_whole) {
  DrawnHistory::Named named = rows.without_held(DrawnHistory::draw_named(dice));
  const Timestamp newest_read = rows.draw_moment(dice);
  if (!DrawnHistory::is_needed(dice) || named.empty()) return;
  if (is_whole && std::find(named.begin(), named.end(), rows.primary) == named.end()) {
    if (rows.keys[rows.primary].is_held_by(rows.start)) return;
    named.push_back(rows.primary);
  }
  Prewrite request{rows.start, rows.keys[rows.primary].name, {}, 3000, is_whole};
  PrewriteFindings findings;
  for (const std::size_t index : named) {
    request.mutations.push_back(rows.keys[index].mutation());
    findings.add(rows.keys[index], rows.start);
  }
  const char* const call = is_whole ? "prewrite in one phase" : "prewrite";
  step_about(rule_of(findings, is_whole), std::string("on these rows, ") + call + ": " +
                                              rows.show(named) + ", after a read at " +
                                              DrawnHistory::show_time(newest_read));
  reach.count(call, rows.select(named));
  const auto result = prewrite(rows.view(), request, newest_read);

  Prewrite::Answer expected = findings.nearest_to(result.answer);
  DrawnHistory::Keys after = rows.keys;
  if (expected == Prewrite::Answer{}) {
    if (is_whole && !findings.has_own_lock)
      expected.committed = computed_after(std::max(newest_read, rows.start));
    for (const std::size_t index : named) {
      KeyHistory& key = after[index];
      if (expected.committed)
        key.add_commit(rows.start, *expected.committed, key.written);
      else if (!key.lock)
        add_ordinary_lock(key, request, result.batch);
    }
  }
  REQUIRE(result.answer == expected);
  rows.expect(result.batch, after);
}

// The answer that the table in commit.hpp requires. "The first key that is not committed decides
// the answer."
static Commit::Answer expected_commit(const DrawnHistory& rows, const DrawnHistory::Named& named,
                                      Timestamp at) {
  for (const std::size_t index : named) {
    const KeyHistory& key = rows.keys[index];
    if (key.is_locked_by(rows.start) && key.lock->min_commit > at)
      return {Commit::Outcome::too_early, key.lock->min_commit};
    if (!key.is_locked_by(rows.start) && key.commit_of(rows.start) == nullptr)
      return {Commit::Outcome::rolled_back, {}};
  }
  return {Commit::Outcome::committed, {}};
}

static void commit_on(const DrawnHistory& rows, Dice& dice) {
  DrawnHistory::Named named = DrawnHistory::draw_named(dice);
  const bool is_early = dice.one_in(3);
  if (dice.one_in(4)) named.push_back(named.front());
  if (!DrawnHistory::is_needed(dice)) return;
  // A transaction that is already committed must use the same commit timestamp again. Any other
  // transaction may try to commit just before a min_commit that a reader has raised.
  Timestamp at = rows.commit;
  for (const KeyHistory& key : rows.keys) {
    if (!is_early || rows.keys[rows.primary].commit_of(rows.start) != nullptr) break;
    if (!key.is_locked_by(rows.start) || key.is_held_by(rows.start)) continue;
    if (key.lock->min_commit > rows.start + 2) at = key.lock->min_commit - 1;
  }
  const Commit::Answer expected = expected_commit(rows, named, at);
  const bool is_too_early = expected.outcome == Commit::Outcome::too_early;
  step_about(is_too_early ? "mvcc.min-commit" : "mvcc.commit",
             "on these rows, commit " + rows.show(named) + " at " + DrawnHistory::show_time(at));
  reach.count("commit", rows.select(named));
  const auto result = commit(rows.view(), {rows.start, at, rows.names(named)});
  REQUIRE(result.answer.outcome == expected.outcome);
  if (is_too_early) REQUIRE(result.answer.min_commit == expected.min_commit);
  DrawnHistory::Keys after = rows.keys;
  for (const std::size_t index : named) {
    if (expected.outcome == Commit::Outcome::committed && after[index].is_locked_by(rows.start))
      after[index].commit_lock(at);
  }
  rows.expect(result.batch, after);
}

static void check_history(Dice& dice) {
  const DrawnHistory rows(dice);
  prewrite_on(rows, dice, false);
  prewrite_on(rows, dice, true);
  commit_on(rows, dice);
}

TEST_CASE("4c.35 Both phases are right with any keys, histories and timestamps", "[4c.35]") {
  check_cases(120, [](Dice& dice) {
    DrawnTable rows(dice, dice.one_in(2) ? DrawnTable::locked : DrawnTable::untouched);
    check_prewrite(rows, dice.next());
    if (rows.are_all({DrawnTable::locked})) check_early_commit(rows);
    check_commit(rows);
  });
  if (broken_rules() == 0) check_cases(300, check_history);
}
