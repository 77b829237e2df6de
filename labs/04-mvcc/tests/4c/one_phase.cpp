// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4c: a prewrite that holds all keys of its transaction, and commits them at once.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/mvcc/prewrite.hpp>

#include <algorithm>
#include <string>
#include <vector>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::Table;

namespace {

Prewrite::Answer prewrite(Table& table, Timestamp newest_read) {
  const Prewrite request{
      Timestamp{20}, "a", {{LockKind::put, "a", "x"}, {LockKind::erase, "b", ""}}, 1000, true};
  return table.apply(patina::mvcc::prewrite(*table.view(), request, newest_read));
}

}  // namespace

TEST_CASE("4c.14 A one-phase commit gets a timestamp after every earlier read", "[4c.14]") {
  for (const std::uint64_t newest_read : {0, 19, 20, 21, 50, 51}) {
    step("the newest read was at " + std::to_string(newest_read));
    Table table("a put 2@4 old");
    const Prewrite::Answer answer = prewrite(table, Timestamp{newest_read});
    REQUIRE(answer.committed.has_value());
    CHECK(*answer.committed > Timestamp{newest_read});
    CHECK(*answer.committed > Timestamp{20});
    const std::string at = to_string(*answer.committed);
    CHECK(table.text() == "a put 20@" + at + " x; a put 2@4 old; b erase 20@" + at);
    step("the commit timestamp is odd, because clients get only even timestamps");
    CHECK(answer.committed->value() % 2 == 1);
    CHECK(*answer.committed == computed_after(std::max(Timestamp{newest_read}, Timestamp{20})));
  }
}

TEST_CASE("4c.15 A repeated one-phase commit answers with the same commit timestamp", "[4c.15]") {
  Table table;
  const Prewrite::Answer first = prewrite(table, Timestamp{30});
  const std::string rows = table.text();
  step("others read at 90, and then the same request arrives again");
  CHECK(prewrite(table, Timestamp{90}) == first);
  CHECK(table.text() == rows);
}

TEST_CASE("4c.16 A one-phase commit that meets a lock, a conflict or its rollback commits nothing",
          "[4c.16]") {
  for (const std::string rows : {"b lock put 10 y", "b put 10@24 y", "a rollback 20"}) {
    Table table(rows);
    step("prewrite in one phase, where there is this row: " + rows);
    const Prewrite::Answer answer = prewrite(table, Timestamp{30});
    CHECK_FALSE(answer.committed.has_value());
    CHECK_ABOUT("mvcc.conflict", (answer.conflict || !answer.blockers.empty()));
    CHECK(table.text() == rows);
  }
}

TEST_CASE("4c.17 A transaction that began with two phases is not committed in one phase",
          "[4c.17]") {
  step("an earlier request has locked a, and the client may be committing it");
  Table table("a lock put 20 x");
  CHECK(prewrite(table, Timestamp{30}) == Prewrite::Answer{});
  CHECK(table.text() == "a lock put 20 x; b lock erase 20");
}

TEST_CASE("4c.26 A one-phase commit can write values of any size", "[4c.26]") {
  for (const std::size_t size : {0u, 255u, 256u, 70000u}) {
    Table table("a put 2@4 old");
    step("prewrite a value of " + std::to_string(size) + " bytes");
    const std::string value(size, 'x');
    const Prewrite request{Timestamp{20}, "a", {{LockKind::put, "a", value}}, 1000, true};
    const auto answer = table.apply(patina::mvcc::prewrite(*table.view(), request, Timestamp{50}));
    REQUIRE(answer.committed.has_value());
    CHECK(read(*table.view(), Get{"a", *answer.committed, {}}).value == value);
    step("a read at 50 gives the same as before the commit");
    CHECK(read(*table.view(), Get{"a", Timestamp{50}, {}}).value == "old");
  }
}

TEST_CASE(
    "4c.31 A prewrite in two phases takes its locks' fields from the request, whoever has read",
    "[4c.31]") {
  Table table("c lock put 20 x of z");
  step(
      "prewrite a, b and c with is_whole, primary key z and ttl_ms 777; c is locked already, and "
      "the newest read was at 100");
  const Prewrite request{
      Timestamp{20},
      "z",
      {{LockKind::put, "a", ""}, {LockKind::erase, "b", ""}, {LockKind::put, "c", "x"}},
      777,
      true};
  const auto answer = table.apply(patina::mvcc::prewrite(*table.view(), request, Timestamp{100}));
  REQUIRE_ABOUT("mvcc.one-phase", answer == Prewrite::Answer{});
  const std::optional<Lock> put = lock_on(*table.view(), "a");
  REQUIRE(put.has_value());
  CHECK(put->min_commit <= Timestamp{22});
  CHECK(put == Lock{LockKind::put, "z", Timestamp{20}, 777, put->min_commit, ""});
  CHECK(lock_on(*table.view(), "b") ==
        Lock{LockKind::erase, "z", Timestamp{20}, 777, put->min_commit, {}});
}
