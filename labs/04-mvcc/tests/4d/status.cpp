// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4d: what a primary key tells about transaction 20, whose locks live 1000 ms.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/mvcc/commit.hpp>
#include <patina/mvcc/prewrite.hpp>
#include <patina/mvcc/status.hpp>

#include <string>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::Table;
using State = CheckStatus::State;

namespace {

CheckStatus::Answer ask(Table& table, CheckStatus request) {
  return table.apply(check_status(*table.view(), request));
}

const Timestamp soon = make_timestamp(10);
const Timestamp late = make_timestamp(5000);

}  // namespace

// Whoever asks, an outcome is found below another transaction's lock, even an expired one.
static void check_outcome(const std::string& rows, State state) {
  Table table(rows);
  step("a new table has these rows: " + rows);
  for (const bool is_overdue : {false, true})
    for (const Timestamp now : {soon, late}) {
      step("a reader asks about transaction 20 at " + std::to_string(milliseconds_of(now)) +
           (is_overdue ? " ms, with is_overdue" : " ms"));
      REQUIRE(ask(table, {"a", Timestamp{20}, now, now, is_overdue}).state == state);
      REQUIRE(table.text() == rows);
    }
}

TEST_CASE("4d.06 The primary key tells whether a transaction is alive, committed or rolled back",
          "[4d.06]") {
  struct Row {
    std::string rows;
    State state;
    std::uint64_t commit;
  };
  const Row table_of_states[] = {
      {"a lock put 20 x", State::live, 0},
      {"a put 20@30 x", State::committed, 30},
      {"a erase 20@30", State::committed, 30},
      {"a lock put 40 y; a put 32@34 y; a put 20@30 x", State::committed, 30},
      {"a rollback 20", State::rolled_back, 0},
      {"a lock put 40 y; a put 32@34 y; a rollback 20", State::rolled_back, 0},
      {"", State::unknown, 0},
      {"a lock put 40 y; a rollback 30; a put 10@12 y", State::unknown, 0},
  };
  for (const auto& [rows, state, commit] : table_of_states) {
    Table table(rows);
    step("ask about transaction 20, where there are these rows: " + rows);
    const CheckStatus::Answer answer = ask(table, {"a", Timestamp{20}, {}, soon, false});
    CHECK(answer.state == state);
    if (state == State::committed) CHECK(answer.commit == Timestamp{commit});
    if (state == State::live) CHECK(answer.ttl_ms == 1000);
    CHECK(table.text() == rows);
  }
  check_outcome("a lock put 10 y; a rollback 20", State::rolled_back);
  check_outcome("a lock put 40 y; a rollback 20", State::rolled_back);
  check_outcome("a put 10@30 y; a rollback 20", State::rolled_back);
  check_outcome("a put 20@30 x; a rollback 24", State::committed);
  check_outcome("a lock put 40 y; a put 20@30 x", State::committed);
}

TEST_CASE("4d.07 A lock is rolled back when its time to live is over, and not before", "[4d.07]") {
  const Timestamp start = make_timestamp(500, 7);
  struct Row {
    Timestamp now;
    std::uint64_t ttl_ms;
    bool is_alive;
  };
  const Row moments[] = {{make_timestamp(500, 8), 0, true},     {make_timestamp(501), 0, false},
                         {make_timestamp(1500, 9), 1000, true}, {make_timestamp(1501), 1000, false},
                         {make_timestamp(400), 0, true},        {late, ~0ull, true}};
  for (const auto& [now, ttl_ms, is_alive] : moments) {
    step("a lock of a transaction that began at 500 ms lives " + std::to_string(ttl_ms) +
         " ms: at " + std::to_string(milliseconds_of(now)) + " ms it is " +
         (is_alive ? "alive" : "expired"));
    Table table;
    table.add_lock("a", {LockKind::put, "a", start, ttl_ms, start + 1, "x"});
    const std::string before = table.text();
    CHECK(is_expired(*lock_on(*table.view(), "a"), now) == !is_alive);
    const CheckStatus::Answer answer = ask(table, {"a", start, {}, now, false});
    CHECK(answer.state == (is_alive ? State::live : State::rolled_back));
    CHECK(table.text() == (is_alive ? before : "a rollback " + to_string(start)));
  }
}

TEST_CASE(
    "4d.08 After a reader was told to ignore a lock, the transaction commits only later than this "
    "read",
    "[4d.08]") {
  Table table("a put 2@4 old; a lock put 20 x; b lock put 20 x");
  step("a reader at 50 asks about the transaction");
  const CheckStatus::Answer answer = ask(table, {"a", Timestamp{20}, Timestamp{50}, soon, false});
  CHECK(answer.state == State::live);
  CHECK(answer.min_commit > Timestamp{50});
  CHECK(read(*table.view(), Get{"a", Timestamp{50}, {}}).value == "old");
  step("the client wants to commit at 40");
  const Commit::Answer early =
      table.apply(commit(*table.view(), {Timestamp{20}, Timestamp{40}, {"a"}}));
  CHECK(early.outcome == Commit::Outcome::too_early);
  CHECK(early.min_commit == answer.min_commit);
  step("a reader at 30 asks too, which must not lower min_commit");
  CHECK(ask(table, {"a", Timestamp{20}, Timestamp{30}, soon, false}).min_commit ==
        answer.min_commit);
  CHECK(lock_on(*table.view(), "a")->min_commit == answer.min_commit);
}

TEST_CASE("4d.09 A reader at `newest` does not move the lock's min_commit", "[4d.09]") {
  Table table("a lock put 20 x");
  step("ask about the transaction for a reader at `newest`");
  CHECK(ask(table, {"a", Timestamp{20}, newest, soon, false}).state == State::live);
  CHECK(lock_on(*table.view(), "a")->min_commit == Timestamp{21});
  step("the transaction commits");
  const auto answer = table.apply(commit(*table.view(), {Timestamp{20}, Timestamp{30}, {"a"}}));
  CHECK(answer.outcome == Commit::Outcome::committed);
}

TEST_CASE(
    "4d.10 A primary key that was never locked is rolled back once another lock of the transaction "
    "is overdue",
    "[4d.10]") {
  Table table("a lock put 40 y; a put 2@4 old");
  step("ask while the prewrite of the primary key may still arrive");
  CHECK(ask(table, {"a", Timestamp{20}, {}, late, false}).state == State::unknown);
  step("ask when the time to live of the other lock is over");
  CHECK(ask(table, {"a", Timestamp{20}, {}, late, true}).state == State::rolled_back);
  CHECK(table.text() == "a lock put 40 y; a rollback 20; a put 2@4 old");
  step("now the prewrite of the primary key arrives");
  Table empty;
  CHECK(ask(empty, {"a", Timestamp{20}, {}, late, true}).state == State::rolled_back);
  const Prewrite prewrite{Timestamp{20}, "a", {{LockKind::put, "a", "x"}}, 1000, false};
  CHECK(empty.apply(patina::mvcc::prewrite(*empty.view(), prewrite, {})).conflict.has_value());
}

TEST_CASE("4d.11 A heartbeat can prolong the life of a lock, but never shorten it", "[4d.11]") {
  Table table("a lock put 20 x; b lock put 30 x; c rollback 20");
  const auto beat = [&](const std::string& key, std::uint64_t ttl_ms) {
    step("a heartbeat for " + key + ": " + std::to_string(ttl_ms) + " ms");
    return table.apply(heartbeat(*table.view(), {key, Timestamp{20}, ttl_ms})).ttl_ms;
  };
  CHECK(beat("a", 3000) == 3000);
  CHECK(beat("a", 2000) == 3000);
  CHECK(lock_on(*table.view(), "a")->ttl_ms == 3000);
  CHECK(beat("b", 3000) == std::nullopt);
  CHECK(beat("c", 3000) == std::nullopt);
  CHECK(lock_on(*table.view(), "b")->ttl_ms == 1000);
  CHECK(table.text() == "a lock put 20 x; b lock put 30 x; c rollback 20");
}

TEST_CASE("4d.29 A reader at exactly min_commit raises it, and every live answer tells it",
          "[4d.29]") {
  Table table;
  table.add_lock("a", {LockKind::put, "a", Timestamp{20}, 3000, Timestamp{50}, "x"});
  for (const std::uint64_t reader : {0, 49}) {
    step("min_commit is 50; ask with reader " + std::to_string(reader));
    CHECK(ask(table, {"a", Timestamp{20}, Timestamp{reader}, soon, false}).min_commit ==
          Timestamp{50});
  }
  step("a reader at 50 asks");
  const CheckStatus::Answer answer = ask(table, {"a", Timestamp{20}, Timestamp{50}, soon, false});
  CHECK(answer.min_commit > Timestamp{50});
  CHECK(lock_on(*table.view(), "a")->min_commit == answer.min_commit);
  CHECK_ABOUT("mvcc.status", answer.ttl_ms == 3000);
}

TEST_CASE("4d.30 The age of a lock depends only on its start and on `now`, not on any reader",
          "[4d.30]") {
  Table table("a lock put 20 x*300; b lock put 20 y");
  step("the lock began at 0 ms and lives 1000 ms; at 10 ms a reader at 5000 ms asks");
  CHECK(ask(table, {"a", Timestamp{20}, late, soon, false}).state == State::live);
  step("the same reader asks at 1001 ms, when min_commit is far ahead");
  CHECK(ask(table, {"a", Timestamp{20}, late, make_timestamp(1001), false}).state ==
        State::rolled_back);
  CHECK_ABOUT("mvcc.rollback", table.text() == "a rollback 20; b lock put 20 y");
}
