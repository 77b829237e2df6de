// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4d: requests with thousands of keys, and requests on random rows.
#include <patina/mvcc/resolve.hpp>
#include <patina/mvcc/rollback.hpp>
#include <patina/mvcc/status.hpp>
#include <testkit/catch.hpp>
#include <testkit/mvcc/drawn_history.hpp>
#include <testkit/mvcc/drawn_table.hpp>
#include <testkit/work.hpp>

using namespace testkit;
using namespace patina::mvcc;
using testkit::mvcc::DrawnHistory;
using testkit::mvcc::DrawnTable;
using testkit::mvcc::KeyHistory;

TEST_CASE("4d.34 A large request handles all keys, and takes no more work for each", "[4d.34]") {
  check_work([](Meter& meter) {
    std::vector<std::string> keys;
    std::string rows = "a put 10@11 x";
    for (int i = 0; i < meter.size(); ++i)
      rows += "; " + keys.emplace_back(numbered("k", i)) + " lock put 10 x" +
              numbered("; a rollback ", 20 + i);
    const testkit::mvcc::Table table(rows);
    const auto view = table.view();
    const Timestamp start{10};
    const auto expect = [&](std::size_t rows_per_key, const auto& result) {
      REQUIRE(result.batch.changes().size() >= rows_per_key * keys.size());
    };
    meter.all("roll back locks", [&] { expect(2, rollback(*view, {start, keys})); });
    meter.all("roll back without locks", [&] { expect(1, rollback(*view, {Timestamp{5}, keys})); });
    for (const auto commit : {std::optional(Timestamp{11}), std::optional<Timestamp>()})
      meter.all("resolve", [&] { expect(2, resolve(*view, {start, commit, keys})); });
    meter.all("find a commit below many records", [&] {
      REQUIRE(rollback(*view, {start, {"a"}}).answer.committed == Timestamp{11});
    });
  });
}

static CheckStatus::State state_after(DrawnTable::Fate fate) {
  switch (fate) {
    case DrawnTable::locked:
      return CheckStatus::State::live;
    case DrawnTable::committed:
      return CheckStatus::State::committed;
    case DrawnTable::rolled_back:
      return CheckStatus::State::rolled_back;
    default:
      return CheckStatus::State::unknown;
  }
}

static void check_primary(DrawnTable& rows) {
  const auto view = rows.table.view();
  step("check the status on this key");
  const auto status = check_status(*view, {rows.odd.name, rows.start, {}, rows.start});
  REQUIRE(status.answer.state == state_after(rows.odd.fate));
  rows.expect(status.batch);
  if (rows.odd.fate == DrawnTable::committed) {
    REQUIRE(status.answer.commit == rows.at(2));
    step_about("mvcc.rollback-limits", "roll back after the commit");
    const auto late = rollback(*view, {rows.start, rows.names});
    REQUIRE(late.answer.committed == rows.at(2));
    rows.expect(late.batch);
  }
  if (rows.odd.fate != DrawnTable::locked) {
    step_about("mvcc.time-to-live", "a heartbeat finds no lock of its transaction");
    rows.expect(heartbeat(*view, {rows.odd.name, rows.start, 5000}).batch);
  }
}

static void check_lifetime(DrawnTable& rows, Dice& dice) {
  constexpr std::uint64_t far_ms = std::uint64_t{1} << 44;
  const std::string& key = rows.odd.name;
  Lock lock = lock_on(*rows.table.view(), key).value();
  const std::uint64_t bits = dice.next();
  const Heartbeat beat{key, rows.start, bits >> dice.below(64)};
  step_about("mvcc.time-to-live", numbered("the lock has ttl_ms ", lock.ttl_ms) +
                                      numbered(", and a heartbeat says ", beat.ttl_ms));
  lock.ttl_ms = std::max(lock.ttl_ms, beat.ttl_ms);
  REQUIRE(rows.table.apply(heartbeat(*rows.table.view(), beat)).ttl_ms == lock.ttl_ms);
  const std::uint64_t end_ms = milliseconds_of(rows.start) + std::min(lock.ttl_ms, far_ms);
  REQUIRE(is_expired(lock, make_timestamp(end_ms + 1)) == (lock.ttl_ms <= far_ms));

  const Timestamp reader = rows.start + rows.unit * dice.size(300);
  const bool is_overdue = dice.one_in(2);
  step("a reader at " + DrawnTable::show(reader) + numbered(" checks the status at ms ", end_ms) +
       (is_overdue ? ", with is_overdue" : ""));
  const CheckStatus asked{key, rows.start, reader, make_timestamp(end_ms), is_overdue};
  const auto status = rows.table.apply(check_status(*rows.table.view(), asked));
  REQUIRE_ABOUT("mvcc.time-to-live", status.state == CheckStatus::State::live);
  REQUIRE(status.ttl_ms == lock.ttl_ms);
  REQUIRE_ABOUT("mvcc.min-commit", status.min_commit >= std::max(lock.min_commit, reader + 1));
  lock.min_commit = status.min_commit;
  REQUIRE(by_field(lock_on(*rows.table.view(), key)) == by_field(std::optional(lock)));
}

static void check_resolve(DrawnTable& rows, DrawnTable::Fate fate) {
  Resolve request{rows.start, std::nullopt, rows.names};
  request.keys.push_back(rows.odd.name);
  if (fate == DrawnTable::committed) request.commit = rows.at(2);
  step_about("mvcc.resolve", request.commit ? "resolve as committed" : "resolve as rolled back");
  rows.expect(resolve(*rows.table.view(), request).batch, {DrawnTable::locked}, fate);
}

// Coverage: records which of these operations the random tests run in which kinds of state
// (testkit/reach.hpp). drawn_history.cpp defines the kinds.
static const Reach reach("4d",
                         {"outcome_on", "rollback", "is_expired", "check_status", "heartbeat",
                          "resolve as committed", "resolve as rolled back"},
                         // These pairs cannot occur. is_expired needs a lock, so it needs rows. The
                         // contract says that a pessimistic lock "can't be committed".
                         {{"is_expired", "no rows"},
                          {"resolve as committed", "own pessimistic lock"}});

// Picks a time: at or before the lock's start, in the last millisecond of its time to live, or in
// the first millisecond after that.
static Timestamp draw_now(Dice& dice, Timestamp start, std::uint64_t ttl_ms) {
  const std::uint64_t end_ms = milliseconds_of(start) + std::min<std::uint64_t>(ttl_ms, 1ULL << 40);
  return std::array{start, make_timestamp(end_ms + 1), make_timestamp(end_ms + 1) - 2,
                    Timestamp{2}}[dice.below(4)];
}

// Has the lock's time to live run out? The contract: "At exactly ttl_ms it is still alive. `now`
// may be before the start."
static bool has_expired(const Lock& lock, Timestamp now) {
  return now > lock.start && milliseconds_of(now) - milliseconds_of(lock.start) > lock.ttl_ms;
}

static void look_at_key(const DrawnHistory& rows, Dice& dice, std::size_t index) {
  const KeyHistory& key = rows.keys[index];
  const Timestamp now = key.lock ? draw_now(dice, key.lock->start, key.lock->ttl_ms)
                                 : draw_now(dice, rows.start, rows.ttl_ms);
  if (!DrawnHistory::is_needed(dice)) return;
  step("outcome_on " + rows.show({index}));
  reach.count("outcome_on", rows.select({index}));
  const KeyHistory::Entry* const own = key.record_of(rows.start);
  const std::optional<Version> outcome = outcome_on(rows.view(), key.name, rows.start);
  check(own == nullptr ? !outcome : outcome == Version{own->at, own->record},
        "it gives the transaction's record, or none if there is none");
  if (!key.lock) return;
  step_about("mvcc.time-to-live", "is its lock expired at " + DrawnHistory::show_time(now) + "?");
  reach.count("is_expired", rows.select({index}));
  REQUIRE(is_expired(*key.lock, now) == has_expired(*key.lock, now));
}

// Checks a rollback against the table in rollback.hpp.
static void roll_back_on(const DrawnHistory& rows, Dice& dice) {
  DrawnHistory::Named named = DrawnHistory::draw_named(dice);
  if (dice.one_in(4)) named.push_back(named.front());
  if (!DrawnHistory::is_needed(dice)) return;
  std::optional<Timestamp> committed;
  DrawnHistory::Keys after = rows.keys;
  for (const std::size_t index : named) {
    if (after[index].commit_of(rows.start) != nullptr) committed = rows.commit;
    if (after[index].record_of(rows.start) == nullptr) after[index].roll_back(rows.start);
  }
  step_about(committed ? "mvcc.rollback-limits" : "mvcc.rollback",
             "on these rows, roll back " + rows.show(named));
  reach.count("rollback", rows.select(named));
  const auto result = rollback(rows.view(), {rows.start, rows.names(named)});
  REQUIRE(result.answer.committed == committed);
  rows.expect(result.batch, committed ? rows.keys : after);
}

// Returns the state that the table in status.hpp requires. Also rolls back the model's key if the
// table says so.
static CheckStatus::State decide_status(KeyHistory& key, const CheckStatus& asked) {
  using enum CheckStatus::State;
  if (key.commit_of(asked.start) != nullptr) return committed;
  if (key.record_of(asked.start) != nullptr) return rolled_back;
  if (key.is_locked_by(asked.start) && !has_expired(*key.lock, asked.now)) return live;
  if (!key.is_locked_by(asked.start) && !asked.is_overdue) return unknown;
  key.roll_back(asked.start);
  return rolled_back;
}

static void check_status_on(const DrawnHistory& rows, Dice& dice, bool is_now_newest) {
  DrawnHistory::Keys after = rows.keys;
  KeyHistory& key = after[rows.primary];
  const Timestamp moment = rows.draw_moment(dice);
  CheckStatus asked{key.name, rows.start, {}, draw_now(dice, rows.start, rows.ttl_ms)};
  if (is_now_newest) asked.now = newest;  // as task 4h asks, to give a transaction up
  asked.reader = std::array{Timestamp(), moment, newest, moment}[dice.below(4)];
  asked.is_overdue = dice.one_in(2);
  asked.is_two_phase = key.is_async;  // otherwise execute() would give this request to task 4h
  if (!DrawnHistory::is_needed(dice)) return;
  step("on these rows, a reader at " + DrawnHistory::show_time(asked.reader) +
       " checks the status at " + DrawnHistory::show_time(asked.now) +
       (asked.is_overdue ? ", with is_overdue" : ""));
  reach.count("check_status", rows.select({rows.primary}));
  const auto [batch, status] = check_status(rows.view(), asked);
  const CheckStatus::State state = decide_status(key, asked);
  REQUIRE(status.state == state);
  if (state == CheckStatus::State::committed) REQUIRE(status.commit == rows.commit);
  if (state == CheckStatus::State::live) {
    REQUIRE(status.ttl_ms == rows.ttl_ms);
    // The contract: "If `reader` >= its min_commit, raise min_commit above `reader`", but not for
    // `newest`.
    if (asked.reader >= key.lock->min_commit && asked.reader != newest)
      key.lock->min_commit = std::max(status.min_commit, asked.reader + 1);
    REQUIRE_ABOUT("mvcc.min-commit", status.min_commit == key.lock->min_commit);
  }
  rows.expect(batch, after);
}

// The contract: "The time to live of the transaction's lock grows to `ttl_ms`, and never shrinks.
// Somebody else's lock is left alone."
static void heartbeat_on(const DrawnHistory& rows, Dice& dice) {
  const std::uint64_t ttl_ms = rows.ttl_ms + 1 - dice.below(3);
  if (!DrawnHistory::is_needed(dice)) return;
  DrawnHistory::Keys after = rows.keys;
  KeyHistory& key = after[rows.primary];
  step_about("mvcc.time-to-live", numbered("on these rows, a heartbeat says ", ttl_ms));
  reach.count("heartbeat", rows.select({rows.primary}));
  const auto result = heartbeat(rows.view(), {key.name, rows.start, ttl_ms});
  REQUIRE(result.answer.ttl_ms.has_value() == key.is_locked_by(rows.start));
  if (result.answer.ttl_ms) {
    key.lock->ttl_ms = std::max(rows.ttl_ms, ttl_ms);
    REQUIRE(*result.answer.ttl_ms == key.lock->ttl_ms);
  }
  rows.expect(result.batch, after);
}

// The contract: "A key with a lock of the transaction is committed at `commit`, or rolled back if
// there is none. [...] Any other key stays as it is [...]. A key may be named twice."
static void resolve_on(const DrawnHistory& rows, Dice& dice, std::optional<Timestamp> at) {
  DrawnHistory::Named named = DrawnHistory::draw_named(dice);
  if (dice.one_in(4)) named.push_back(named.front());
  if (at) named = rows.without_held(named);
  if (!DrawnHistory::is_needed(dice) || named.empty()) return;
  const char* const call = at ? "resolve as committed" : "resolve as rolled back";
  step_about("mvcc.resolve", std::string("on these rows, ") + call + ": " + rows.show(named));
  reach.count(call, rows.select(named));
  DrawnHistory::Keys after = rows.keys;
  for (const std::size_t index : named) {
    KeyHistory& key = after[index];
    if (key.is_locked_by(rows.start)) at ? key.commit_lock(*at) : key.roll_back(rows.start);
  }
  rows.expect(resolve(rows.view(), {rows.start, at, rows.names(named)}).batch, after);
}

static void check_no_keys(const DrawnHistory& rows) {
  step_about("mvcc.resolve", "on these rows, resolve no keys");
  for (const auto at : {std::optional(rows.commit), std::optional<Timestamp>()})
    rows.expect(resolve(rows.view(), {rows.start, at, {}}).batch, rows.keys);
}

static void check_history(Dice& dice) {
  const DrawnHistory rows(dice);
  look_at_key(rows, dice, dice.below(3));
  roll_back_on(rows, dice);
  check_status_on(rows, dice, false);
  heartbeat_on(rows, dice);
  resolve_on(rows, dice, rows.commit);
  resolve_on(rows, dice, std::nullopt);
  check_status_on(rows, dice, dice.one_in(2));
  if (dice.one_in(10)) check_no_keys(rows);
}

TEST_CASE("4d.35 Locks are resolved with any keys, histories and timestamps", "[4d.35]") {
  check_cases(160, [](Dice& dice) {
    using enum DrawnTable::Fate;
    DrawnTable rows(dice, std::array{locked, untouched, rolled_back, locked}[dice.below(4)]);
    const bool commits = dice.one_in(3) || rows.odd.fate == committed;
    const bool is_resolved = dice.one_in(2);
    check_primary(rows);
    if (commits) return check_resolve(rows, committed);
    if (rows.odd.fate == locked) {
      for (std::size_t left = dice.below(16); left > 0; --left) check_lifetime(rows, dice);
    }
    if (is_resolved) return check_resolve(rows, rolled_back);
    step_about("mvcc.rollback", "roll back");
    const auto result = rollback(*rows.table.view(), {rows.start, rows.names});
    rows.expect(result.batch, {untouched, locked, overwritten, blocked}, rolled_back);
  });
  if (broken_rules() == 0) check_cases(300, check_history);
}
