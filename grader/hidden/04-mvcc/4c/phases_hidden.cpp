// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4c: both phases and one phase, in longer stories.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/counting_view.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/base/random.hpp>
#include <patina/mvcc/commit.hpp>
#include <patina/mvcc/prewrite.hpp>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

using namespace patina::mvcc;
using patina::base::Random;
using testkit::check;
using testkit::step;
using testkit::mvcc::CountingView;
using testkit::mvcc::Table;

namespace {

Prewrite put_on(const std::vector<std::string>& keys, Timestamp start, const std::string& value,
                bool is_whole) {
  Prewrite request{start, keys[0], {}, 1000, is_whole};
  for (const std::string& key : keys) request.mutations.push_back({LockKind::put, key, value});
  return request;
}

}  // namespace

TEST_CASE("4c.h04 A reader reads the same again at its moment, while others commit in one phase",
          "[4c.h04]") {
  Random random = Random::stream(24, "4c.h04");
  const std::vector<std::string> keys = {"a", "b", "c"};
  for (int round = 0; round < 20; ++round) {
    step("100 transactions and reads, number " + std::to_string(round + 1));
    Table table;
    Timestamp newest_read, now{10};
    std::vector<Timestamp> begun;
    std::map<std::pair<std::string, Timestamp>, std::optional<std::string>> read_before;
    for (int i = 0; i < 100; ++i) {
      now = now + 2;
      begun.push_back(now);
      const std::string& key = keys[random.below(keys.size())];
      if (random.chance(1, 2)) {
        // It may have begun long ago: others have read or committed since.
        std::swap(begun.back(), begun[random.below(begun.size())]);
        const Timestamp start = begun.back();
        begun.pop_back();
        const Prewrite request = put_on({key}, start, to_string(now), true);
        const auto answer = table.apply(prewrite(*table.view(), request, newest_read));
        if (answer.committed)
          check(*answer.committed > start, "a transaction commits after its start");
      } else {
        newest_read = std::max(newest_read, now);
        read_before[{key, now}] = read(*table.view(), Get{key, now, {}}).value;
      }
    }
    for (const auto& [asked, value] : read_before)
      REQUIRE(read(*table.view(), Get{asked.first, asked.second, {}}).value == value);
  }
}

TEST_CASE("4c.h05 Requests of four transactions, repeated and reordered, leave one record each",
          "[4c.h05]") {
  Random random = Random::stream(25, "4c.h05");
  const std::vector<std::string> keys = {"a", "b", "c", "d"};
  int committed = 0;
  for (int round = 0; round < 150; ++round) {
    Table table;
    std::map<Timestamp, std::vector<std::string>> locked;  // as its client has heard
    step("40 requests, number " + std::to_string(round + 1));
    for (int i = 0; i < 40; ++i) {
      const Timestamp start{10 * (1 + random.below(4))};
      const std::string& key = keys[random.below(keys.size())];
      if (random.chance(2, 3)) {
        const Prewrite request = put_on({key}, start, "x", false);
        if (table.apply(prewrite(*table.view(), request, {})) == Prewrite::Answer{})
          locked[start].push_back(key);
      } else if (!locked[start].empty()) {
        const auto answer = table.apply(commit(*table.view(), {start, start + 4, locked[start]}));
        check(answer.outcome == Commit::Outcome::committed,
              "a transaction that holds its locks can commit");
        ++committed;
      }
    }
    for (const std::string& each : keys) {
      std::map<Timestamp, int> records;
      for (const Version& version : versions_since(*table.view(), each, Timestamp{})) {
        check(++records[version.record.start] == 1, "a transaction has one record on a key");
        check(version.at == version.record.start + 4, "a record is at the commit timestamp");
      }
    }
  }
  CHECK(committed > 100);
}

TEST_CASE("4c.h06 Values around the limit survive both phases", "[4c.h06]") {
  for (const std::size_t size : {0u, 1u, 254u, 255u, 256u, 257u, 3000u}) {
    step("put, replace and erase a value of " + std::to_string(size) + " bytes");
    Table table("a put 2@4 old");
    const std::string value(size, '\0');
    const auto write = [&](Timestamp start, const Mutation& mutation) {
      table.apply(prewrite(*table.view(), {start, "a", {mutation}, 1000, false}, {}));
      CHECK(table.apply(commit(*table.view(), {start, start + 4, {"a"}})).outcome ==
            Commit::Outcome::committed);
    };
    write(Timestamp{10}, {LockKind::put, "a", value});
    write(Timestamp{20}, {LockKind::erase, "a", ""});
    write(Timestamp{30}, {LockKind::put, "a", value + "!"});
    CHECK(read(*table.view(), Get{"a", Timestamp{13}, {}}).value == "old");
    CHECK(read(*table.view(), Get{"a", Timestamp{14}, {}}).value == value);
    CHECK_FALSE(read(*table.view(), Get{"a", Timestamp{24}, {}}).value.has_value());
    CHECK(read(*table.view(), Get{"a", Timestamp{34}, {}}).value == value + "!");
  }
}

TEST_CASE("4c.h07 Sixty-four keys cost sixty-four times what one key costs", "[4c.h07]") {
  std::vector<std::string> keys;
  Table table;
  step("write 64 keys with 50 versions each");
  for (int i = 0; i < 64; ++i) {
    keys.push_back("k" + std::to_string(i));
    for (int j = 1; j <= 50; ++j)
      table.add(keys.back() + " put " + std::to_string(4 * j) + "@" + std::to_string(4 * j + 2) +
                " v");
  }
  const auto before = table.view();
  const CountingView counted(*before);
  const Timestamp start{400};
  step("prewrite and commit all of them");
  const auto locked = prewrite(counted, put_on(keys, start, "new", false), {});
  CHECK(counted.moves() <= 640);
  CHECK(locked.batch.changes().size() <= 128);
  table.apply(locked);
  const auto after = table.view();
  const CountingView counted_again(*after);
  const auto committed = commit(counted_again, {start, start + 4, keys});
  CHECK(counted_again.moves() <= 640);
  CHECK(committed.batch.changes().size() <= 128);
  CHECK_ABOUT("mvcc.commit", committed.answer.outcome == Commit::Outcome::committed);
}

TEST_CASE("4c.h08 A prewrite that is very late still learns the outcome", "[4c.h08]") {
  for (const std::string own : {"a put 20@24 new", "a rollback 20"}) {
    Table table(own);
    step("others have written the key 100 times since this row: " + own);
    for (int i = 10; i < 110; ++i)
      table.add("a put " + std::to_string(4 * i) + "@" + std::to_string(4 * i + 2) + " v");
    table.add("a lock put 900 y");
    const std::string before = table.text();
    for (const bool is_whole : {false, true}) {
      const Prewrite request = put_on({"a"}, Timestamp{20}, "new", is_whole);
      const auto answer = table.apply(prewrite(*table.view(), request, Timestamp{1000}));
      CHECK(answer.committed.has_value() == own.starts_with("a put"));
      CHECK(answer.conflict.has_value() == own.starts_with("a rollback"));
      if (answer.conflict) CHECK(answer.conflict->with == Timestamp{20});
      CHECK(table.text() == before);
    }
  }
}
