// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/hold_model.hpp>

#include <patina/mvcc/compiled_rules.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/prewrite_findings.hpp>

#include <algorithm>
#include <array>

namespace testkit::mvcc {
namespace {

using namespace patina::mvcc;

// Measures which functions of task 4g are tested in which kinds of state (reach.hpp). kinds_of() in
// drawn_history.cpp lists the kinds of state.
const Reach hold_reach("4g rules", {"hold", "release", "prewrite_held"});

// Draws a history as for the core tasks, and then gives the transaction more pessimistic locks.
void draw_held_keys(DrawnHistory& rows, Dice& dice) {
  draw_history(rows, dice);
  if (dice.one_in(2)) rows.remove_obstacles();
  const bool is_committed = rows.keys[rows.primary].commit_of(rows.start) != nullptr;
  for (KeyHistory& key : rows.keys) {
    if (dice.one_in(3) && !is_committed && !key.lock && key.record_of(rows.start) == nullptr)
      key.add_lock({{}, key.name, rows.start, rows.ttl_ms, newest, {}}, std::nullopt);
  }
}

struct HoldCase {
  Hold::Outcome outcome;
  const char* rule;
  const char* reason;
};

// Returns the expected outcome of a Hold (a request for a pessimistic lock). The cases are in the
// contract's order, and the first case that matches decides.
HoldCase case_of(const KeyHistory& key, const Hold& request) {
  using enum Hold::Outcome;
  if (key.is_held_by(request.start)) return {held, "mvcc.late-hold", "it holds the key already"};
  if (key.is_locked_by(request.start))
    return {ended, "mvcc.late-hold", "it has prewritten the key"};
  if (key.record_of(request.start) != nullptr)
    return {ended, "mvcc.late-hold", "the key has a record of this transaction"};
  if (key.lock) return {blocked, "mvcc.hold", "another transaction has locked the key"};
  const KeyHistory::Entry* const version = key.version_at(newest);
  if (version != nullptr && version->at > request.for_update)
    return {changed, "mvcc.hold", "a put or an erase is newer than for_update"};
  return {held, "mvcc.hold", "nothing is in the way"};
}

// Adds the expected pessimistic lock to the model. The lock must last request.ttl_ms from
// `for_update` on. But Lock::ttl_ms counts from the transaction's start, so the time between the
// two timestamps is added. If the lock already existed, a solution may extend its TTL or keep it.
void add_held_lock(KeyHistory& key, const Hold& request, const patina::storage::Batch& batch) {
  std::uint64_t ttl_ms =
      milliseconds_of(request.for_update) - milliseconds_of(request.start) + request.ttl_ms;
  if (key.lock) {
    const std::uint64_t before = key.lock->ttl_ms;
    const Lock written = DrawnHistory::lock_in(batch, key.name).value_or(*key.lock);
    ttl_ms = std::clamp(written.ttl_ms, before, std::max(before, ttl_ms));
  }
  key.add_lock({{}, key.name, request.start, ttl_ms, newest, {}}, std::nullopt);
}

void hold_on(const DrawnHistory& rows, Dice& dice, std::size_t index) {
  static constexpr std::array<std::uint64_t, 4> ttls_ms = {3000, 0, 1, 1ULL << 33};
  DrawnHistory::Keys after = rows.keys;
  KeyHistory& key = after[index];
  const Timestamp for_update = std::max(rows.start, rows.draw_moment(dice));
  const Hold request{rows.start, key.name, for_update, ttls_ms[dice.below(ttls_ms.size())]};
  if (!DrawnHistory::is_needed(dice)) return;
  const HoldCase expected = case_of(key, request);
  step_about(expected.rule, "on these rows, hold " + rows.show({index}) + " with for_update " +
                                DrawnHistory::show_time(for_update) +
                                numbered(" and ttl_ms ", request.ttl_ms) + ": " + expected.reason);
  hold_reach.count("hold", rows.select({index}));
  auto [batch, answer] = compiled::hold(rows.view(), request);
  REQUIRE(answer.outcome == expected.outcome);
  if (expected.outcome == Hold::Outcome::held) {
    REQUIRE(answer.value == key.value_at(newest));
    add_held_lock(key, request, batch);
  } else if (expected.outcome == Hold::Outcome::blocked) {
    if (answer.blocker) answer.blocker->lock.secondaries.reset();
    REQUIRE(answer.blocker == std::optional(Blocker{key.name, *key.lock}));
  } else if (expected.outcome == Hold::Outcome::changed) {
    const KeyHistory::Entry* const named = key.version_at(answer.committed);
    const bool is_a_change = named != nullptr && named->at == answer.committed;
    if (!is_a_change || answer.committed <= for_update)
      REQUIRE(answer.committed == key.version_at(newest)->at);
  }
  rows.expect_rows(batch, after);
}

// Tests release(). It must remove the transaction's pessimistic locks, write no record, and keep
// the locks that a Prewrite has written.
void release_on(const DrawnHistory& rows, Dice& dice) {
  DrawnHistory::Named named = DrawnHistory::draw_named(dice);
  if (dice.one_in(4)) named.push_back(named.front());
  if (!DrawnHistory::is_needed(dice)) return;
  step_about("mvcc.release", "on these rows, release " + rows.show(named));
  hold_reach.count("release", rows.select(named));
  DrawnHistory::Keys after = rows.keys;
  for (const std::size_t index : named)
    if (after[index].is_held_by(rows.start)) after[index].lock.reset();
  rows.expect_rows(compiled::release(rows.view(), {rows.start, rows.names(named)}).batch, after);
}

// Replaces the key's pessimistic lock in the model with an ordinary lock that has the new value.
// That lock's min_commit must be after `seen`, the later of newest_read and request.for_update. The
// new lock may keep the old lock's time to live if that is longer.
void turn_held_lock(KeyHistory& key, const Prewrite& request, Timestamp seen,
                    const patina::storage::Batch& batch) {
  Lock lock{{}, request.primary, request.start, request.ttl_ms, seen + 1, {}};
  if (const std::optional<Lock> written = DrawnHistory::lock_in(batch, key.name)) {
    if (written->min_commit > seen && !is_held(*written)) lock.min_commit = written->min_commit;
    if (written->ttl_ms == key.lock->ttl_ms) lock.ttl_ms = std::max(lock.ttl_ms, written->ttl_ms);
  }
  key.add_lock(lock, key.written);
}

// Tests prewrite_held(). Keys without a pessimistic lock follow the rules of prewrite (task 4c).
// The request must lock all of its keys or none, and must never commit in one phase.
void prewrite_held_on(const DrawnHistory& rows, Dice& dice) {
  const DrawnHistory::Named named = DrawnHistory::draw_named(dice);
  const Timestamp newest_read = rows.draw_moment(dice);
  Prewrite request{rows.start, rows.keys[rows.primary].name, {}, 3000};
  request.for_update = std::max(rows.start, rows.draw_moment(dice));
  request.is_whole = dice.one_in(2) && std::ranges::count(named, rows.primary) > 0;
  if (!DrawnHistory::is_needed(dice)) return;
  PrewriteFindings findings;
  for (const std::size_t index : named) {
    request.mutations.push_back(rows.keys[index].mutation());
    findings.add(rows.keys[index], rows.start);
  }
  step_about("mvcc.held-prewrite", "on these rows, prewrite_held " + rows.show(named) +
                                       (request.is_whole ? " with is_whole," : " with") +
                                       " for_update " +
                                       DrawnHistory::show_time(request.for_update) +
                                       " and newest_read " + DrawnHistory::show_time(newest_read));
  hold_reach.count("prewrite_held", rows.select(named));
  const auto [batch, answer] = compiled::prewrite_held(rows.view(), request, newest_read);
  REQUIRE(answer == findings.nearest_to(answer));
  DrawnHistory::Keys after = rows.keys;
  const Timestamp seen = std::max(newest_read, request.for_update);
  for (const std::size_t index : named) {
    if (!findings.may_lock()) break;
    KeyHistory& key = after[index];
    if (key.is_held_by(rows.start)) turn_held_lock(key, request, seen, batch);
    if (key.lock) continue;
    add_ordinary_lock(key, request, batch);
    // A solution may also give all new locks of the request the same min_commit.
    const std::optional<Lock> written = DrawnHistory::lock_in(batch, key.name);
    if (written && written->min_commit > seen && written->min_commit <= seen + 2)
      key.lock->min_commit = written->min_commit;
  }
  rows.expect_rows(batch, after);
}

}  // namespace

void check_hold_rules(Dice& dice) {
  const DrawnHistory rows(dice, draw_held_keys);
  for (std::size_t index = 0; index < rows.keys.size(); ++index) hold_on(rows, dice, index);
  release_on(rows, dice);
  prewrite_held_on(rows, dice);
  prewrite_held_on(rows, dice);
}

}  // namespace testkit::mvcc
