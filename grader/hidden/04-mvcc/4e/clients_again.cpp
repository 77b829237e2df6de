// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4e, hidden: more keys, more clients, and faults that are drawn.
#include <testkit/catch.hpp>

#include <patina/base/random.hpp>
#include <patina/future.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject.hpp>
#include <testkit/mvcc/transactions.hpp>

#include <algorithm>
#include <chrono>
#include <map>
#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using namespace patina::mvcc;
using namespace std::chrono_literals;
using patina::Task;
using patina::base::Random;

static std::string text_of(const std::vector<Pair>& pairs) {
  std::string text;
  for (const Pair& pair : pairs) text += " " + pair.key + "=" + pair.value;
  return text;
}

// What a scan of `rows` gives.
static std::string expected(const std::map<std::string, std::string>& rows, const Range& range) {
  std::vector<Pair> pairs;
  for (const auto& [key, value] : rows)
    if (key >= range.begin && (!range.end || key < *range.end)) pairs.push_back({key, value});
  if (range.is_backward) std::reverse(pairs.begin(), pairs.end());
  if (pairs.size() > range.limit) pairs.resize(range.limit);
  return text_of(pairs);
}

TEST_CASE("4e.h01 A scan with any own writes gives what a map would", "[4e.h01]") {
  Random random(41);
  const auto key = [&] { return "k" + std::to_string(100 + random.below(60)); };
  for (int round = 0; round < 60; ++round) {
    MvccWorld world;
    std::map<std::string, std::string> rows;
    subject::Transaction first = *world.run(subject::Transaction::begin(world.wire));
    for (int i = 0; i < 30; ++i) first.put(rows.emplace(key(), "1").first->first, "1");
    world.run(first.commit());
    subject::Transaction second = *world.run(subject::Transaction::begin(world.wire));
    for (int i = 0; i < 20; ++i) {
      const std::string changed = key();
      if (random.chance(1, 2)) {
        rows[changed] = "2";
        second.put(changed, "2");
      } else {
        rows.erase(changed);
        second.erase(changed);
      }
      const auto end = random.chance(1, 2) ? std::optional(key()) : std::nullopt;
      const bool is_backward = random.chance(1, 2);
      const std::size_t limit = 1 + random.below(30);
      const Range range(key(), end, limit, is_backward);
      step("scan [" + range.begin + ", " + end.value_or("the end") + ") with limit " +
           std::to_string(range.limit) + (range.is_backward ? ", backwards," : "") + " after " +
           std::to_string(i + 1) + " own writes");
      const auto pairs = world.run(second.scan(range));
      REQUIRE(text_of(*pairs) == expected(rows, range));
    }
  }
}

TEST_CASE(
    "4e.h02 Whichever answers are lost, a transaction that is told of its commit has happened",
    "[4e.h02]") {
  for (std::uint64_t seed = 1; seed <= 150; ++seed) {
    Random random(seed);
    MvccWorld world;
    world.wire.is_divided = random.chance(1, 2);
    const std::uint64_t losses = random.below(10);
    world.wire.on_request = [&](const Request&, int) {
      if (random.below(10) >= losses) return Wire::arrives;
      return random.chance(1, 2) ? Wire::lose_answer : Wire::lose_request;
    };
    step("write four keys in " + std::string(world.wire.is_divided ? "two phases" : "one phase") +
         "; " + std::to_string(losses) + " of 10 requests or answers are lost");
    const auto outcome = world.run(put_all(world.wire, {"a", "b", "c", "d"}, "1"));
    world.wire.on_request = {};
    world.run(patina::sleep_for(1min));
    const std::string seen = world.run(read_all(world.store, {"a", "b", "c", "d"}));
    if (outcome.kind == TransactionOutcome::committed) REQUIRE(seen == "1 1 1 1");
    if (outcome.kind == TransactionOutcome::conflict)
      REQUIRE_ABOUT("client.undetermined", seen == "- - - -");
    REQUIRE_ABOUT("client.atomic", (seen == "1 1 1 1" || seen == "- - - -"));
  }
}

TEST_CASE("4e.h03 One scan that meets the locks of five transactions asks about each once",
          "[4e.h03]") {
  MvccWorld world;
  step("five clients have locked twenty keys each, among each other's; two of them have committed");
  for (int client = 0; client < 5; ++client) {
    Prewrite request{
        world.store.timestamp_now(), "k" + std::to_string(100 + client), {}, 100, false};
    for (int i = 0; i < 100; i += 5)
      request.mutations.push_back({LockKind::put, "k" + std::to_string(100 + client + i), "1"});
    static_cast<void>(world.store.execute_now(Request(request)));
    const Commit commit{request.start, world.store.timestamp_now(), {request.primary}};
    if (client < 2) static_cast<void>(world.store.execute_now(Request(commit)));
  }
  world.run(patina::sleep_for(1min));
  subject::Transaction reader = *world.run(subject::Transaction::begin(world.wire));
  CHECK_ABOUT("client.atomic", world.run(reader.scan(Range()))->size() == 40);
  CHECK(world.wire.count<CheckStatus>() == 5);
  CHECK_ABOUT("client.atomic", world.locks() == 0);
}

TEST_CASE("4e.h04 In a ring of transactions, each of which holds what the next one wants, all end",
          "[4e.h04]") {
  step("each of five transactions has locked a key, and wants that of the next");
  MvccWorld world;
  std::vector<subject::Transaction> ring;
  for (int i = 0; i < 5; ++i) ring.push_back(*world.run(subject::Transaction::begin(world.wire)));
  for (std::size_t i = 0; i < ring.size(); ++i) {
    const std::string own = "k" + std::to_string(i), next = "k" + std::to_string((i + 1) % 5);
    const Prewrite lock{ring[i].start(), own, {{LockKind::put, own, "1"}}, 60'000, false};
    static_cast<void>(world.store.execute_now(Request(lock)));
    ring[i].put(own, "1");
    ring[i].put(next, "1");
  }
  std::vector<Task<TransactionOutcome>> commits;
  for (subject::Transaction& transaction : ring) commits.push_back(transaction.commit());
  int committed = 0;
  for (const TransactionOutcome& outcome : world.run(patina::join_all(std::move(commits))))
    committed += outcome.kind == TransactionOutcome::committed;
  CHECK(committed >= 1);
  CHECK(world.now() < 5s);
  CHECK_ABOUT("client.cleans-up", world.locks() == 0);
}
