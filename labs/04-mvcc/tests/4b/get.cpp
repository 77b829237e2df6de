// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4b: the value of one key at a moment. The notation of the rows is that of testkit/mvcc/table.hpp.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/counting_view.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/mvcc/read.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::Table;

namespace {

// The value, or "none". A lock in the way is a fault here.
std::string value_at(const Table& table, const std::string& key, Timestamp at) {
  step("read " + key + " at " + to_string(at));
  const Get::Answer answer = read(*table.view(), Get{key, at, {}});
  CHECK_FALSE(answer.blocker.has_value());
  return answer.value.value_or("none");
}

}  // namespace

TEST_CASE("4b.01 A read finds values that were committed before its timestamp", "[4b.01]") {
  const Table table("a put 10@20 x");
  CHECK(value_at(table, "a", Timestamp{30}) == "x");
  CHECK(value_at(table, "b", Timestamp{30}) == "none");
}

TEST_CASE("4b.02 A read takes the newest record at or before its timestamp", "[4b.02]") {
  const Table table("a put 10@20 first; a erase 24@30; a put 34@40 second; a put 44@50 third");
  const std::vector<std::pair<std::uint64_t, std::string>> expected = {
      {0, "none"},  {19, "none"},   {20, "first"},  {21, "first"}, {29, "first"}, {30, "none"},
      {39, "none"}, {40, "second"}, {49, "second"}, {50, "third"}, {51, "third"}};
  for (const auto& [at, value] : expected) CHECK(value_at(table, "a", Timestamp{at}) == value);
  CHECK(value_at(table, "a", newest) == "third");
}

TEST_CASE("4b.03 A read ignores the records of rollbacks", "[4b.03]") {
  const Table table("a put 10@20 x; a rollback 22; a rollback 24; b rollback 22; c erase 10@20");
  for (const std::uint64_t at : {20, 22, 24, 30}) CHECK(value_at(table, "a", Timestamp{at}) == "x");
  CHECK(value_at(table, "b", Timestamp{30}) == "none");
  CHECK(value_at(table, "c", Timestamp{30}) == "none");
}

TEST_CASE("4b.04 A read never takes a version of another key", "[4b.04]") {
  const Table table("a put 40@50 new; aa put 10@20 x; ab put 10@20 y");
  CHECK(value_at(table, "a", Timestamp{30}) == "none");
  CHECK(value_at(table, "", Timestamp{30}) == "none");
  CHECK(value_at(table, "aa", Timestamp{30}) == "x");
  CHECK(value_at(table, "aaa", Timestamp{30}) == "none");
}

TEST_CASE("4b.05 A long value is read from its own row", "[4b.05]") {
  const Table table("a put 10@20 x*300; a put 22@30 short; a put 32@40 y*70000");
  CHECK(value_at(table, "a", Timestamp{20}) == std::string(300, 'x'));
  CHECK(value_at(table, "a", Timestamp{30}) == "short");
  CHECK(value_at(table, "a", Timestamp{40}) == std::string(70000, 'y'));
}

TEST_CASE("4b.06 The work of a read does not grow with the number of versions", "[4b.06]") {
  step("write 1000 versions of one key");
  Table table("a put 2@3 oldest");
  for (int i = 1; i < 1000; ++i)
    table.add("a put " + std::to_string(4 * i) + "@" + std::to_string(4 * i + 2) + " v");
  const auto view = table.view();
  for (const std::uint64_t at : std::vector<std::uint64_t>{3, 2000, 5000, newest.value()}) {
    step("read at " + std::to_string(at) + ", and count the moves of cursors");
    const testkit::mvcc::CountingView counted(*view);
    CHECK_ABOUT("mvcc.snapshot-read", read(counted, Get{"a", Timestamp{at}, {}}).value.has_value());
    CHECK(counted.moves() <= 10);
  }
}

TEST_CASE("4b.07 versions_since finds all records at or after a timestamp, the newest first",
          "[4b.07]") {
  const Table table("a put 10@20 x; a rollback 24; a erase 22@30; aa put 34@40 other");
  const auto view = table.view();
  const auto moments_since = [&](std::uint64_t moment) {
    step("ask for the records of a since " + std::to_string(moment));
    std::vector<Timestamp> moments;
    for (const Version& version : versions_since(*view, "a", Timestamp{moment}))
      moments.push_back(version.at);
    return moments;
  };
  using Moments = std::vector<Timestamp>;
  CHECK(moments_since(0) == Moments{Timestamp{30}, Timestamp{24}, Timestamp{20}});
  CHECK(moments_since(20) == Moments{Timestamp{30}, Timestamp{24}, Timestamp{20}});
  CHECK(moments_since(21) == Moments{Timestamp{30}, Timestamp{24}});
  CHECK(moments_since(31).empty());
}

TEST_CASE("4b.27 seek_version finds puts and erases, and leaves the cursor on the version",
          "[4b.27]") {
  const Table table("a rollback 34; a erase 24@30; a put 10@20 x; a put 2@4 old; b put 2@4 y");
  const auto view = table.view();
  const auto cursor = view->cursor(patina::storage::Family::write);
  const auto found = [&](std::uint64_t at) {
    step("seek the version of a at " + std::to_string(at));
    const std::optional<Version> version = seek_version(*cursor, "a", Timestamp{at});
    if (!version) return std::string("none");
    testkit::check(cursor->is_valid() && cursor->key() == encode_version("a", version->at),
                   "the cursor ends on the row of the version that seek_version returns");
    return testkit::mvcc::describe(version->record) + " at " + to_string(version->at);
  };
  CHECK(found(29) == "put 10 x at 20");
  CHECK(found(40) == "erase 24 at 30");
  CHECK(found(3) == "none");
}
