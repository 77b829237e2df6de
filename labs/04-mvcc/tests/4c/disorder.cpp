// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4c: a network that repeats and reorders what three transactions ask for.
#include <testkit/catch.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/base/random.hpp>
#include <patina/mvcc/commit.hpp>
#include <patina/mvcc/prewrite.hpp>

#include <map>
#include <string>
#include <utility>
#include <vector>

using namespace patina::mvcc;
using testkit::check;
using testkit::step;
using testkit::mvcc::Table;

namespace {

// The first check that fails tells what has led to it.
void expect(bool is_true, const std::vector<std::string>& events, const Table& table,
            const std::string& sentence) {
  if (!is_true && testkit::broken_rules() == 0) {
    for (const std::string& event : events) step(event);
    step("now there are these rows: " + table.text());
  }
  check(is_true, sentence);
}

// Each transaction has at most one record on a key, and all of its records say the same moment.
void check_records(const Table& table, const std::vector<std::string>& events) {
  std::map<Timestamp, Timestamp> commits;
  for (const std::string key : {"a", "b"}) {
    std::map<Timestamp, int> records;
    for (const Version& version : versions_since(*table.view(), key, Timestamp{})) {
      const Timestamp start = version.record.start;
      expect(++records[start] == 1, events, table,
             "transaction " + to_string(start) + " has one record on " + key);
      const Timestamp commit = commits.emplace(start, version.at).first->second;
      expect(commit == version.at, events, table,
             "transaction " + to_string(start) + " has one commit timestamp");
    }
  }
}

}  // namespace

TEST_CASE("4c.18 A transaction is committed once, however often its requests arrive", "[4c.18]") {
  patina::base::Random random(testkit::seed());
  int committed = 0;
  for (int round = 0; round < 200; ++round) {
    Table table;
    std::vector<std::string> events;
    std::map<Timestamp, bool> is_locked;  // what its client has heard
    for (int i = 0; i < 20; ++i) {
      const Timestamp start{10 * (1 + random.below(3))};
      const std::vector<Mutation> mutations = {{LockKind::put, "a", to_string(start)},
                                               {LockKind::put, "b", to_string(start)}};
      if (random.chance(1, 2)) {
        const Prewrite request{start, "a", mutations, 1000, start == Timestamp{30}};
        const auto answer = table.apply(prewrite(*table.view(), request, Timestamp{40}));
        events.push_back("transaction " + to_string(start) + " prewrites a and b" +
                         (request.is_whole ? " in one phase: " : ": ") +
                         testkit::mvcc::in_full(answer));
        is_locked[start] |= answer == Prewrite::Answer{};
      } else if (is_locked[start]) {  // the second key is often committed later
        std::vector<std::string> keys = {"a"};
        if (random.chance(1, 2)) keys.push_back("b");
        const auto answer = table.apply(commit(*table.view(), {start, start + 25, keys}));
        events.push_back("transaction " + to_string(start) + " commits " +
                         (keys.size() == 1 ? "a" : "a and b") + " at " + to_string(start + 25));
        expect(answer.outcome == Commit::Outcome::committed, events, table,
               "a transaction that has got its locks can commit, also a second time");
        ++committed;
      }
    }
    check_records(table, events);
  }
  CHECK(committed > 100);
}
