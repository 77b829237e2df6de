// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/async_rules_model.hpp>

#include <patina/mvcc/async_lock.hpp>
#include <patina/mvcc/compiled_rules.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/prewrite_findings.hpp>

#include <algorithm>
#include <array>

namespace testkit::mvcc {
namespace {

using namespace patina::mvcc;

// Measures which functions of task 4h are tested in which kinds of state (reach.hpp). kinds_of() in
// drawn_history.cpp lists the kinds of state.
const Reach async_rules_reach("4h rules", {"prewrite_async", "check_secondaries"},
                              // This pair cannot occur: a Prewrite over its own pessimistic lock
                              // sets `for_update`, so task 4g's code handles it.
                              {{"prewrite_async", "own pessimistic lock"}});

// Draws a history as for the core tasks, and then turns most of the transaction's locks into
// async-commit locks, with different values of min_commit.
void draw_async_locks(DrawnHistory& rows, Dice& dice) {
  draw_history(rows, dice);
  if (dice.one_in(2)) rows.remove_obstacles();
  const std::uint64_t unit = (rows.commit.value() - rows.start.value()) / 6;
  std::vector<std::string>& secondaries = rows.keys[rows.primary].secondaries;
  secondaries = rows.names(DrawnHistory::draw_named(dice));
  std::erase(secondaries, rows.keys[rows.primary].name);
  for (KeyHistory& key : rows.keys) {
    const std::size_t roll = dice.below(4);
    if (roll == 0 || !key.is_locked_by(rows.start) || key.is_held_by(rows.start)) continue;
    key.is_async = true;
    key.lock->min_commit = rows.start + (2 + roll) * unit + 1;
  }
}

// Checks the secondary keys that each lock lists. The contract allows them in any order.
void check_names(const DrawnHistory& rows, const patina::storage::Batch& batch,
                 const DrawnHistory::Keys& after) {
  const auto engine = rows.engine_after(batch);
  const auto view = engine->view();
  for (const KeyHistory& key : after) {
    if (!key.is_locked_by(rows.start)) continue;
    auto stored_secondaries = async_lock_on(*view, key.name).value().secondaries;
    std::optional<std::vector<std::string>> expected_secondaries;
    if (key.is_async) expected_secondaries.emplace();
    if (key.is_async && key.name == key.lock->primary) expected_secondaries = key.secondaries;
    if (stored_secondaries) std::ranges::sort(*stored_secondaries);
    if (expected_secondaries) std::ranges::sort(*expected_secondaries);
    if (stored_secondaries == expected_secondaries) continue;
    step_about("async.status", "look at the lock on \"" + printable(key.name) + "\"");
    REQUIRE(stored_secondaries == expected_secondaries);
  }
}

// Adds the expected locks to the model, and returns the min_commit that the answer must have. A new
// lock gets `computed` as its min_commit. If that is later than the request's max_commit, the new
// lock is an ordinary lock instead. The answer has the latest min_commit of the request's locks,
// but only if all of them are async-commit locks.
std::optional<Timestamp> add_async_locks(DrawnHistory::Keys& keys, const DrawnHistory::Named& named,
                                         const Prewrite& request, Timestamp computed,
                                         const patina::storage::Batch& batch) {
  Timestamp latest;
  bool are_all_async = true;
  for (const std::size_t index : named) {
    KeyHistory& key = keys[index];
    if (!key.lock) {
      add_ordinary_lock(key, request, batch);
      key.is_async = computed <= request.max_commit;
      if (key.is_async) key.lock->min_commit = computed;
    }
    latest = std::max(latest, key.lock->min_commit);
    are_all_async = are_all_async && key.is_async;
  }
  return are_all_async ? std::optional(latest) : std::nullopt;
}

void prewrite_async_on(const DrawnHistory& rows, Dice& dice) {
  const DrawnHistory::Named named = rows.without_held(DrawnHistory::draw_named(dice));
  const Timestamp newest_read = rows.draw_moment(dice);
  const Timestamp computed = computed_after(std::max(newest_read, rows.start));
  const KeyHistory& primary = rows.keys[rows.primary];
  Prewrite request{rows.start, primary.name, {}, 3000, false, primary.secondaries};
  request.max_commit = std::array{newest, computed, computed - 1, computed + 1}[dice.below(4)];
  request.is_whole = dice.one_in(3) && std::ranges::count(named, rows.primary) > 0;
  if (!DrawnHistory::is_needed(dice) || named.empty()) return;
  PrewriteFindings findings;
  for (const std::size_t index : named) {
    const KeyHistory& key = rows.keys[index];
    request.mutations.push_back(key.mutation());
    findings.add(key, rows.start);
    // An existing async-commit lock of this transaction must come from an earlier attempt of the
    // same request. So raise max_commit, if needed, to keep that lock's min_commit within it.
    if (key.is_locked_by(rows.start) && key.is_async)
      request.max_commit = std::max(request.max_commit, key.lock->min_commit);
  }
  step_about(computed > request.max_commit ? "async.two-phases" : "async.all-locks",
             "on these rows, prewrite_async " + rows.show(named) +
                 (request.is_whole ? " with is_whole," : " with") + " max_commit " +
                 DrawnHistory::show_time(request.max_commit) + " and newest_read " +
                 DrawnHistory::show_time(newest_read));
  async_rules_reach.count("prewrite_async", rows.select(named));
  const auto [batch, answer] = compiled::prewrite_async(rows.view(), request, newest_read);

  Prewrite::Answer expected = findings.nearest_to(answer);
  DrawnHistory::Keys after = rows.keys;
  if (findings.may_lock() && request.is_whole && !findings.has_own_lock) {
    expected.committed = computed;
    for (const std::size_t index : named)
      after[index].add_commit(rows.start, computed, after[index].written);
  } else if (findings.may_lock()) {
    expected.min_commit = add_async_locks(after, named, request, computed, batch);
  }
  REQUIRE(answer == expected);
  rows.expect_rows(batch, after);
  if (!batch.is_empty()) check_names(rows, batch, after);
}

// Tests check_async() on an async-commit primary lock. By the contract, the answer is `live`, with
// the lock's secondaries, ttl_ms and min_commit. Nothing is written, even if the lock has expired.
void check_async_on(const DrawnHistory& rows, Dice& dice) {
  const KeyHistory& key = rows.keys[rows.primary];
  CheckStatus asked{key.name, rows.start, rows.draw_moment(dice), rows.start};
  if (dice.one_in(2)) asked.now = newest;
  asked.is_overdue = dice.one_in(2);
  if (!DrawnHistory::is_needed(dice) || !key.is_locked_by(rows.start) || !key.is_async) return;
  step_about("async.status", "on these rows, check_async with the reader " +
                                 DrawnHistory::show_time(asked.reader) + ", at " +
                                 DrawnHistory::show_time(asked.now) +
                                 (asked.is_overdue ? ", with is_overdue" : ""));
  const auto [batch, status] = compiled::check_async(rows.view(), asked);
  REQUIRE(status.state == CheckStatus::State::live);
  REQUIRE(status.ttl_ms == key.lock->ttl_ms);
  REQUIRE(status.min_commit == key.lock->min_commit);
  REQUIRE(status.secondaries == std::optional(key.secondaries));
  rows.expect(batch, rows.keys);
}

// Returns the expected answer for one key, following the table in the contract of
// check_secondaries(). It also rolls the key back if the table requires that.
CheckSecondaries::Answer state_of(KeyHistory& key, const CheckSecondaries& asked) {
  using enum CheckSecondaries::State;
  if (key.is_locked_by(asked.start))
    return {key.is_async ? locked : two_phase, key.lock->min_commit};
  if (const auto* const own = key.commit_of(asked.start)) return {committed, own->at};
  if (key.record_of(asked.start) != nullptr) return {rolled_back, {}};
  if (!asked.is_overdue) return {missing, {}};
  key.roll_back(asked.start);
  return {rolled_back, {}};
}

void check_secondaries_on(const DrawnHistory& rows, Dice& dice) {
  using State = CheckSecondaries::State;
  const DrawnHistory::Named named = DrawnHistory::draw_named(dice);
  const CheckSecondaries asked{rows.start, rows.names(named), dice.one_in(2)};
  if (!DrawnHistory::is_needed(dice)) return;
  DrawnHistory::Keys after = rows.keys;
  CheckSecondaries::Answer expected;
  for (const std::size_t index : named) expected = both(expected, state_of(after[index], asked));
  step_about(asked.is_overdue ? "async.missing" : "async.all-locks",
             "on these rows, check_secondaries " + rows.show(named) +
                 (asked.is_overdue ? ", with is_overdue" : ""));
  async_rules_reach.count("check_secondaries", rows.select(named));
  const auto [batch, answer] = compiled::check_secondaries(rows.view(), asked);
  REQUIRE(answer.state == expected.state);
  if (expected.state == State::locked || expected.state == State::committed)
    REQUIRE(answer.commit == expected.commit);
  rows.expect_rows(batch, after);
}

}  // namespace

void check_async_rules(Dice& dice) {
  const DrawnHistory rows(dice, draw_async_locks);
  prewrite_async_on(rows, dice);
  check_secondaries_on(rows, dice);
  check_async_on(rows, dice);
  prewrite_async_on(rows, dice);
  check_secondaries_on(rows, dice);
}

}  // namespace testkit::mvcc
