// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4e: a client that meets hundreds of locks, or the same obstacle hundreds of times.
#include <testkit/channel.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject_transact.hpp>
#include <testkit/sequences.hpp>

using namespace testkit;
using namespace patina::mvcc;
using namespace std::chrono_literals;

TEST_CASE("4e.61 A reader asks once about each of many transactions", "[4e.61]") {
  Dice dice(seed());
  for (const int count : {1, 2, 3, 9, 40, 70}) {
    MvccWorld world;
    const int keys = count < 9 ? 250 / count : 2 + 60 / count;
    step(numbered("scan past ", count) + numbered(" transactions with locks: ", keys));
    std::size_t visible = 0;
    for (int i = 0; i < count; ++i) {
      const bool is_live = count == 70 || (count > 1 && dice.one_in(3));
      Prewrite theirs{world.store.timestamp_now(), numbered("0.", i), {}, is_live ? 1ULL << 40 : 0};
      for (int key = 0; key < keys; ++key)
        theirs.mutations.push_back({LockKind::put, std::to_string(key) + numbered(".", i), "x"});
      REQUIRE(world.store.execute_now(theirs).has_value());
      if (is_live || dice.one_in(2)) continue;
      const Commit commit{theirs.start, world.store.timestamp_now(), {theirs.primary}};
      REQUIRE(world.store.execute_now(commit).has_value());
      visible += theirs.mutations.size();
    }
    world.run(patina::sleep_for(1s));
    world.wire.on_request = [&](const Request&, int number) {
      REQUIRE(number <= 3 * count);
      return Wire::arrives;
    };
    auto reader = world.run(subject::Transaction::begin(world.wire)).value();
    REQUIRE_ABOUT("client.atomic", world.run(reader.scan(Range())).value().size() == visible);
    REQUIRE(world.wire.count<CheckStatus>() <= count);
  }
}

TEST_CASE("4e.62 A client stays alive and tries again for as long as it has patience", "[4e.62]") {
  for (const std::string obstacle :
       {"lost Get", "lost Prewrite", "lost Commit", "reader", "writer", "lock"}) {
    step("with an hour of patience, meet this 300 times: a " + obstacle);
    MvccWorld world;
    int met = 0, runs = 0;
    const auto meets = [&](const char* it) { return obstacle == it && ++met <= 300; };
    world.wire.on_request = [&](const Request& request, int) {
      const Timestamp now = world.store.timestamp_now();
      bool is_lost = std::holds_alternative<Get>(request) && meets("lost Get");
      if (std::holds_alternative<Prewrite>(request)) {
        const Prewrite theirs{now, "k", {{LockKind::put, "k", "x"}}, 80'000, obstacle == "writer"};
        if (meets("writer") || (met == 0 && meets("lock")))
          REQUIRE(world.store.execute_now(theirs).has_value());
        is_lost = meets("lost Prewrite");
      } else if (const auto* commit = std::get_if<Commit>(&request)) {
        const CheckStatus asked{"k", commit->start, meets("reader") ? now : Timestamp{}, now};
        REQUIRE(world.store.execute_now(asked).has_value());  // which ends an expired lock
        is_lost = meets("lost Commit");
      }
      return is_lost ? Wire::lose_request : Wire::arrives;
    };
    const auto body = [&](subject::Transaction& it) -> subject::Transaction::Served<void> {
      ++runs;
      const auto value = co_await it.get("k");
      if (!value.has_value()) co_return patina::unexpected(value.error());
      it.put("k", "mine");
      co_return {};
    };
    const auto outcome = world.run(subject::transact(world.wire, body, {600ms, 1h}));
    REQUIRE(outcome.has_value());
    REQUIRE(outcome->kind == TransactionOutcome::committed);
    // A Prewrite that is sent again may keep its time to live, and so arrive expired.
    if (obstacle != "writer" && obstacle != "lost Prewrite") REQUIRE(runs == 1);
  }
}
