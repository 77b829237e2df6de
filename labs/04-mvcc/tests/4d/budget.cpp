// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4d: what a question about a transaction costs, and what it must leave as it is.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/counting_view.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/mvcc/commit.hpp>
#include <patina/mvcc/resolve.hpp>
#include <patina/mvcc/rollback.hpp>
#include <patina/mvcc/status.hpp>

#include <string>
#include <utility>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::CountingView;
using testkit::mvcc::Table;
using State = CheckStatus::State;

namespace {

const Timestamp soon = make_timestamp(10);
const Timestamp late = make_timestamp(5000);

// Sends each kind of request about transaction 1000, whose key has 100 old versions below `rows`.
void check_work_above(const std::string& rows) {
  std::string past;
  for (int i = 1; i <= 100; ++i)
    past += "a put " + std::to_string(4 * i) + "@" + std::to_string(4 * i + 2) + " v;";
  step("in a new table, a has 100 old versions, and then this row: " + rows);
  const Table table(past + rows);
  const auto view = table.view();
  const Timestamp start{1000};
  const auto check_moves = [&](const char* what, const auto& rule, const auto& request) {
    step(std::string("on these rows, ") + what);
    const CountingView counted(*view);
    static_cast<void>(rule(counted, request));
    CHECK(counted.moves() <= 40);
  };
  const auto ask = [](const auto& in, const auto& request) { return check_status(in, request); };
  const auto beat = [](const auto& in, const auto& request) { return heartbeat(in, request); };
  const auto undo = [](const auto& in, const auto& request) { return rollback(in, request); };
  const auto follow = [](const auto& in, const auto& request) { return resolve(in, request); };
  check_moves("a reader asks for the status", ask, CheckStatus{"a", start, soon, soon, false});
  check_moves("ask late, with is_overdue", ask, CheckStatus{"a", start, {}, late, true});
  check_moves("send a heartbeat", beat, Heartbeat{"a", start, 9000});
  check_moves("roll back", undo, Rollback{start, {"a"}});
  check_moves("resolve as committed", follow, Resolve{start, Timestamp{1010}, {"a"}});
  check_moves("resolve as rolled back", follow, Resolve{start, std::nullopt, {"a"}});
}

}  // namespace

TEST_CASE(
    "4d.16 An overdue lock on another key does not change a transaction that is alive or has ended",
    "[4d.16]") {
  const std::pair<std::string, State> rows[] = {{"a lock put 20 x", State::live},
                                                {"a put 20@30 x", State::committed},
                                                {"a put 32@34 y; a erase 20@30", State::committed},
                                                {"a rollback 20", State::rolled_back}};
  for (const auto& [text, state] : rows) {
    Table table(text);
    step("another client has met an overdue lock; the primary key has these rows: " + text);
    const CheckStatus request{"a", Timestamp{20}, {}, soon, true};
    CHECK_ABOUT("mvcc.status", table.apply(check_status(*table.view(), request)).state == state);
    CHECK(table.text() == text);
  }
}

TEST_CASE("4d.17 A reader changes only a lock's min_commit, and a heartbeat only its time to live",
          "[4d.17]") {
  Table table;
  table.add_lock("a", {LockKind::put, "a", Timestamp{20}, 3000, Timestamp{21}, "new"});
  testkit::step_about("mvcc.min-commit", "a reader at 50 moves min_commit");
  const CheckStatus request{"a", Timestamp{20}, Timestamp{50}, soon, false};
  const Timestamp min_commit = table.apply(check_status(*table.view(), request)).min_commit;
  CHECK(lock_on(*table.view(), "a") ==
        Lock{LockKind::put, "a", Timestamp{20}, 3000, min_commit, "new"});
  step("a heartbeat prolongs the lock's life");
  CHECK(table.apply(heartbeat(*table.view(), {"a", Timestamp{20}, 9000})).ttl_ms == 9000);
  CHECK(lock_on(*table.view(), "a") ==
        Lock{LockKind::put, "a", Timestamp{20}, 9000, min_commit, "new"});
}

TEST_CASE("4d.18 A request that changes nothing writes nothing", "[4d.18]") {
  for (const std::string rows : {"a lock put 20 x", "a put 20@30 x", "a rollback 20", "",
                                 "a lock put 40 y; a rollback 20", "a lock put 40 y"}) {
    const Table table(rows);
    const auto view = table.view();
    step("ask about transaction 20, where there are these rows: " + rows);
    const CheckStatus asked{"a", Timestamp{20}, {}, soon, false};
    CHECK(check_status(*view, asked).batch.is_empty());
    step("send a heartbeat with the same time to live as the last one");
    CHECK(heartbeat(*view, {"a", Timestamp{20}, 1000}).batch.is_empty());
    if (rows.starts_with("a lock put 20") || rows.find("a ") == rows.npos) continue;
    step("resolve locks that are gone already");
    CHECK(resolve(*view, {Timestamp{20}, Timestamp{30}, {"a"}}).batch.is_empty());
    CHECK(resolve(*view, {Timestamp{20}, std::nullopt, {"a"}}).batch.is_empty());
  }
  step("repeat a rollback, and send another one after the commit");
  const Table table("a rollback 20; b put 20@30 x; c lock put 20 x");
  CHECK(rollback(*table.view(), {Timestamp{20}, {"a", "a"}}).batch.is_empty());
  CHECK(rollback(*table.view(), {Timestamp{20}, {"c", "b"}}).batch.is_empty());
  CHECK(rollback(*table.view(), {Timestamp{20}, {}}).batch.is_empty());
  for (const std::string other : {"a lock put 10 y", "a lock put 40 y", "a put 10@30 y"}) {
    step("repeat a rollback whose record is below this row: " + other);
    const Table covered(other + "; a rollback 20");
    CHECK(rollback(*covered.view(), {Timestamp{20}, {"a"}}).batch.is_empty());
  }
}

TEST_CASE("4d.19 The work for a dead client does not grow with the older versions of a key",
          "[4d.19]") {
  step("write 1000 versions of one key");
  Table table;
  for (int i = 1; i <= 1000; ++i)
    table.add("a put " + std::to_string(4 * i) + "@" + std::to_string(4 * i + 2) + " v");
  const Timestamp start{5000};
  const auto moves = [&](const std::string& what, const auto& rule) {
    step(what + ", and count the moves");
    const auto view = table.view();
    const CountingView counted(*view);
    table.apply(rule(counted));
    return counted.moves();
  };
  for (const bool is_locked : {false, true}) {
    if (is_locked) table.add("a lock put 5000 x");
    CHECK(moves("ask for its status", [&](const CountingView& view) {
            return check_status(view, {"a", start, {}, soon, false});
          }) <= 10);
    CHECK(moves("send a heartbeat", [&](const CountingView& view) {
            return heartbeat(view, {"a", start, 9000});
          }) <= 10);
  }
  CHECK(moves("roll the lock back", [&](const CountingView& view) {
          return resolve(view, {start, std::nullopt, {"a"}});
        }) <= 10);
  CHECK(moves("ask again, late", [&](const CountingView& view) {
          return check_status(view, {"a", start, {}, late, true});
        }) <= 10);
  CHECK(moves("roll it back again", [&](const CountingView& view) {
          return rollback(view, {start, {"a"}});
        }) <= 10);
  for (const char* const rows : {"a lock put 1000 x*300", "a put 1000@1010 x", "a rollback 1000",
                                 "a put 990@1006 y", "a lock put 990 y"})
    check_work_above(rows);
}
