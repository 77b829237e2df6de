// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4d: questions about transaction 1000 on random rows. The tables of the contracts, in a few lines,
// say what is right.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/drawn_key.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/mvcc/resolve.hpp>
#include <patina/mvcc/rollback.hpp>
#include <patina/mvcc/status.hpp>

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

using namespace patina::mvcc;
using patina::base::Random;
using testkit::step;
using testkit::mvcc::draw_key;
using testkit::mvcc::drawn_commit;
using testkit::mvcc::drawn_start;
using testkit::mvcc::DrawnKey;
using testkit::mvcc::Table;
using State = CheckStatus::State;

namespace {

// What stands on the key of transaction 1000, if anything.
std::optional<Version> record_on(const Table& table, const std::string& key) {
  for (const Version& version : versions_since(*table.view(), key, drawn_start))
    if (version.record.start == drawn_start) return version;
  return std::nullopt;
}

bool is_locked(const Table& table, const std::string& key) {
  const std::optional<Lock> lock = lock_on(*table.view(), key);
  return lock && lock->start == drawn_start;
}

}  // namespace

TEST_CASE("4d.h01 On random rows a primary key tells what its table says", "[4d.h01]") {
  Random random = Random::stream(31, "4d.h01");
  for (int i = 0; i < 600; ++i) {
    const DrawnKey key = draw_key(random, "a");
    Table table(key.rows);
    const bool is_late = random.chance(1, 2), is_overdue = random.chance(1, 2);
    step(std::string(is_late ? "late" : "soon") + (is_overdue ? ", overdue" : "") +
         ", where there are these rows: " + table.text());
    const Timestamp now = make_timestamp(is_late ? 5000 : 900);
    const auto state =
        table.apply(check_status(*table.view(), {"a", drawn_start, {}, now, is_overdue})).state;
    if (key.fate == DrawnKey::committed) CHECK(state == State::committed);
    if (key.fate == DrawnKey::rolled_back) CHECK(state == State::rolled_back);
    if (key.fate == DrawnKey::locked)
      CHECK_ABOUT("mvcc.time-to-live", state == (is_late ? State::rolled_back : State::live));
    if (key.fate == DrawnKey::nothing)
      CHECK(state == (is_overdue ? State::rolled_back : State::unknown));
    const std::optional<Version> record = record_on(table, "a");
    const bool is_decided = state == State::rolled_back || state == State::committed;
    CHECK(record.has_value() == is_decided);
    CHECK(is_locked(table, "a") == (state == State::live));
  }
}

TEST_CASE(
    "4d.h02 On random rows a rollback ends a transaction, or comes too late and changes "
    "nothing",
    "[4d.h02]") {
  Random random = Random::stream(32, "4d.h02");
  int too_late = 0;
  for (int i = 0; i < 600; ++i) {
    std::vector<std::string> names;
    std::string rows;
    bool is_committed = false;
    for (std::uint64_t count = 1 + random.below(3); count > 0; --count) {
      names.emplace_back(1, static_cast<char>('a' + names.size()));
      const DrawnKey key = draw_key(random, names.back());
      rows += key.rows + ";";
      is_committed |= key.fate == DrawnKey::committed;
    }
    Table table(rows);
    const std::string before = table.text();
    step("roll back " + std::to_string(names.size()) + " keys with these rows: " + before);
    const auto answer = table.apply(rollback(*table.view(), {drawn_start, names}));
    CHECK(answer.committed == (is_committed ? std::optional(drawn_commit) : std::nullopt));
    too_late += is_committed;
    if (is_committed) CHECK(table.text() == before);
    if (is_committed) continue;
    for (const std::string& name : names) {
      CHECK_ABOUT("mvcc.rollback", !is_locked(table, name));
      CHECK_ABOUT("mvcc.rollback",
                  record_on(table, name).value().record.kind == RecordKind::rollback);
    }
  }
  CHECK(too_late > 50);
}

TEST_CASE(
    "4d.h03 On random rows resolve ends the locks of one transaction, and touches nothing "
    "else",
    "[4d.h03]") {
  Random random = Random::stream(33, "4d.h03");
  for (int i = 0; i < 600; ++i) {
    const DrawnKey key = draw_key(random, "a");
    Table table(key.rows);
    const std::string before = table.text();
    const auto commit = random.chance(1, 2) ? std::optional(drawn_commit) : std::nullopt;
    step(std::string(commit ? "commit" : "roll back") + ", where there are these rows: " + before);
    table.apply(resolve(*table.view(), {drawn_start, commit, {"a", "a"}}));
    if (key.fate != DrawnKey::locked) CHECK(table.text() == before);
    if (key.fate != DrawnKey::locked) continue;
    CHECK_FALSE(is_locked(table, "a"));
    const RecordKind kind = record_on(table, "a").value().record.kind;
    CHECK(kind == (commit ? RecordKind::put : RecordKind::rollback));
    const auto value = read(*table.view(), Get{"a", newest, {}}).value.value_or("");
    if (commit) CHECK((value == "new" || value == std::string(300, 'n')));
    if (!commit) CHECK(value == key.old_value);
  }
}

TEST_CASE(
    "4d.h04 A lock lives as many milliseconds as it says, whatever the counts in the "
    "timestamps",
    "[4d.h04]") {
  Random random = Random::stream(34, "4d.h04");
  step("2000 random locks and moments");
  for (int i = 0; i < 2000; ++i) {
    const std::uint64_t begin = random.below(1ull << 40), ttl_ms = random.below(5000);
    const std::uint64_t age = random.chance(1, 2) ? ttl_ms + random.below(3) : random.below(9000);
    const Timestamp start = make_timestamp(begin, random.below(1 << 17));
    const Timestamp now = make_timestamp(begin + age, random.below(1 << 17));
    const Lock lock{LockKind::put, "a", start, ttl_ms, start + 1, "x"};
    REQUIRE(is_expired(lock, now) == (age > ttl_ms));
  }
}
