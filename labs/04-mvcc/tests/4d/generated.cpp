// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4d: requests with thousands of keys, and requests on random rows.
#include <patina/mvcc/resolve.hpp>
#include <patina/mvcc/rollback.hpp>
#include <patina/mvcc/status.hpp>
#include <testkit/catch.hpp>
#include <testkit/mvcc/drawn_table.hpp>
#include <testkit/work.hpp>

using namespace testkit;
using namespace patina::mvcc;
using testkit::mvcc::DrawnTable;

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

TEST_CASE("4d.35 Locks are resolved with any keys, histories and timestamps", "[4d.35]") {
  check_cases(200, [](Dice& dice) {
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
}
