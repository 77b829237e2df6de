// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4d: requests with thousands of keys.
#include <patina/mvcc/resolve.hpp>
#include <patina/mvcc/rollback.hpp>
#include <patina/mvcc/status.hpp>
#include <testkit/catch.hpp>
#include <testkit/mvcc/drawn_rows.hpp>
#include <testkit/work.hpp>

using namespace testkit;
using namespace patina::mvcc;
using testkit::mvcc::DrawnRows;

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

static void check_lifetime(DrawnRows& it, Dice& dice) {
  const std::string& key = it.odd.name;
  Lock lock = lock_on(*it.table.view(), key).value();
  for (int round = 0; round < 8; ++round) {
    const std::uint64_t ttl_ms = dice.next() >> dice.below(64), far_ms = std::uint64_t{1} << 44;
    step_about("mvcc.time-to-live", numbered("a heartbeat of ", ttl_ms) + " ms, and a reader");
    lock.ttl_ms = std::max(lock.ttl_ms, ttl_ms);
    REQUIRE(it.table.apply(heartbeat(*it.table.view(), {key, it.start, ttl_ms})).ttl_ms ==
            lock.ttl_ms);
    const std::uint64_t end_ms = milliseconds_of(it.start) + std::min(lock.ttl_ms, far_ms);
    REQUIRE(is_expired(lock, make_timestamp(end_ms + 1)) == (lock.ttl_ms <= far_ms));
    const CheckStatus asked{key, it.start, it.start + it.unit * dice.size(300),
                            make_timestamp(end_ms)};
    const auto status = it.table.apply(check_status(*it.table.view(), asked));
    REQUIRE(status.ttl_ms == lock.ttl_ms);
    REQUIRE(status.min_commit >= std::max(lock.min_commit, asked.reader + 1));
    lock.min_commit = status.min_commit;
    REQUIRE(lock_on(*it.table.view(), key) == lock);
  }
}

TEST_CASE("4d.35 Locks are resolved with any keys, histories and timestamps", "[4d.35]") {
  using enum DrawnRows::Fate;
  using State = CheckStatus::State;
  Dice dice(seed());
  for (int round = 0; round < 200; ++round) {
    DrawnRows it(dice, std::array{locked, untouched, rolled_back, locked}[dice.below(4)]);
    const auto view = it.table.view();
    const std::array states{State::unknown, State::live, State::committed, State::rolled_back};
    const auto status = it.expect(check_status(*view, {it.odd.name, it.start, {}, it.start}));
    REQUIRE(status.state == states[it.odd.fate < overwritten ? it.odd.fate : untouched]);
    if (it.odd.fate != locked) it.expect(heartbeat(*view, {it.odd.name, it.start, 5000}));
    if (it.odd.fate == committed) {
      REQUIRE(status.commit == it.at(2));
      REQUIRE(it.expect(rollback(*view, {it.start, it.names})).committed == it.at(2));
    }
    const auto commit =
        it.odd.fate == committed || dice.one_in(3) ? std::optional(it.at(2)) : std::nullopt;
    if (!commit && it.odd.fate == locked) check_lifetime(it, dice);
    if (commit || dice.one_in(2)) {
      step_about("mvcc.resolve", commit ? "resolve as committed" : "resolve as rolled back");
      it.names.push_back(it.odd.name);
      it.expect(resolve(*view, {it.start, commit, it.names}), {locked},
                commit ? committed : rolled_back);
    } else {
      step_about("mvcc.rollback", "roll back");
      it.expect(rollback(*view, {it.start, it.names}), {untouched, locked, overwritten, blocked},
                rolled_back);
    }
  }
}
