// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4c: requests of transaction 1000 on random rows. The tables of the contracts, in a few lines, say
// what is right.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/drawn_key.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/mvcc/commit.hpp>
#include <patina/mvcc/prewrite.hpp>

#include <algorithm>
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

namespace {

std::vector<DrawnKey> draw_keys(Random& random, std::size_t count) {
  std::vector<DrawnKey> keys;
  for (std::size_t i = 0; i < count; ++i)
    keys.push_back(draw_key(random, std::string(1, static_cast<char>('a' + i))));
  return keys;
}

std::string rows_of(const std::vector<DrawnKey>& keys) {
  std::string rows;
  for (const DrawnKey& key : keys) rows += key.rows + ";";
  return rows;
}

Prewrite request_for(const std::vector<DrawnKey>& keys) {
  Prewrite request{drawn_start, "a", {}, 1000, false};
  for (const DrawnKey& key : keys) request.mutations.push_back({LockKind::put, key.name, "new"});
  return request;
}

bool any(const std::vector<DrawnKey>& keys, bool (*holds)(const DrawnKey&)) {
  return std::any_of(keys.begin(), keys.end(), holds);
}

bool is_committed(const DrawnKey& key) { return key.fate == DrawnKey::committed; }
bool is_conflict(const DrawnKey& key) {
  return key.fate == DrawnKey::rolled_back || (key.fate == DrawnKey::nothing && key.is_overwritten);
}
bool is_blocked(const DrawnKey& key) {
  return key.fate == DrawnKey::nothing && key.is_locked_by_other;
}

}  // namespace

TEST_CASE("4c.h01 On random rows a prewrite of one key does what its table says", "[4c.h01]") {
  Random random = Random::stream(21, "4c.h01");
  for (int i = 0; i < 400; ++i) {
    const std::vector<DrawnKey> keys = draw_keys(random, 1);
    Table table(rows_of(keys));
    const std::string before = table.text();
    step("prewrite a, where there are these rows: " + before);
    const auto answer = table.apply(prewrite(*table.view(), request_for(keys), {}));
    CHECK_ABOUT("mvcc.late-prewrite", answer.committed.has_value() == is_committed(keys[0]));
    if (answer.committed) CHECK_ABOUT("mvcc.late-prewrite", answer.committed == drawn_commit);
    CHECK(answer.conflict.has_value() == is_conflict(keys[0]));
    if (keys[0].fate == DrawnKey::rolled_back)
      CHECK_ABOUT("mvcc.late-prewrite", answer.conflict->with == drawn_start);
    if (!answer.conflict) CHECK(answer.blockers.size() == (is_blocked(keys[0]) ? 1 : 0));
    const bool is_locked_now = answer == Prewrite::Answer{} && keys[0].fate == DrawnKey::nothing;
    CHECK_ABOUT("mvcc.prewrite", (table.text() == before) == !is_locked_now);
    if (is_locked_now)
      CHECK_ABOUT("mvcc.prewrite", lock_on(*table.view(), "a")->start == drawn_start);
  }
}

TEST_CASE("4c.h02 On random rows a prewrite of many keys locks all of them or none", "[4c.h02]") {
  Random random = Random::stream(22, "4c.h02");
  int locked = 0;
  for (int i = 0; i < 1500; ++i) {
    const std::vector<DrawnKey> keys = draw_keys(random, 2 + random.below(3));
    // A transaction is not committed on one key and rolled back on another.
    if (any(keys, is_committed) && any(keys, [](const DrawnKey& key) {
          return key.fate == DrawnKey::rolled_back || key.fate == DrawnKey::nothing;
        }))
      continue;
    Table table(rows_of(keys));
    const std::string before = table.text();
    step("prewrite " + std::to_string(keys.size()) +
         " keys, where there are these rows: " + before);
    const auto answer = table.apply(prewrite(*table.view(), request_for(keys), {}));
    CHECK_ABOUT("mvcc.late-prewrite", answer.committed.has_value() == any(keys, is_committed));
    if (answer.committed) continue;
    CHECK_ABOUT("mvcc.conflict", answer.conflict.has_value() == any(keys, is_conflict));
    const auto blocked = std::count_if(keys.begin(), keys.end(), is_blocked);
    if (!answer.conflict)
      CHECK_ABOUT("mvcc.conflict", answer.blockers.size() == static_cast<std::size_t>(blocked));
    if (answer.conflict || blocked > 0) {
      CHECK(table.text() == before);
      continue;
    }
    for (const DrawnKey& key : keys)
      REQUIRE(lock_on(*table.view(), key.name).value().start == drawn_start);
    ++locked;
  }
  CHECK(locked > 20);
}

TEST_CASE("4c.h03 On random rows a commit of many keys does what its table says", "[4c.h03]") {
  Random random = Random::stream(23, "4c.h03");
  int committed = 0;
  for (int i = 0; i < 600; ++i) {
    const std::vector<DrawnKey> keys = draw_keys(random, 1 + random.below(3));
    const bool is_whole = !any(keys, [](const DrawnKey& key) {
      return key.fate == DrawnKey::rolled_back || key.fate == DrawnKey::nothing;
    });
    Table table(rows_of(keys));
    const std::string before = table.text();
    step("commit " + std::to_string(keys.size()) + " keys, where there are these rows: " + before);
    Commit request{drawn_start, drawn_commit, {}};
    for (const DrawnKey& key : keys) request.keys.push_back(key.name);
    const auto answer = table.apply(commit(*table.view(), request));
    using Outcome = Commit::Outcome;
    CHECK(answer.outcome == (is_whole ? Outcome::committed : Outcome::rolled_back));
    if (!is_whole) CHECK(table.text() == before);
    if (!is_whole) continue;
    for (const DrawnKey& key : keys) {
      const auto value = read(*table.view(), Get{key.name, drawn_commit, {}}).value;
      CHECK((value == "new" || value == std::string(300, 'n')));
    }
    ++committed;
  }
  CHECK(committed > 50);
}
