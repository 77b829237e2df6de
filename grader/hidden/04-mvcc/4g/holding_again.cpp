// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4g, hidden: larger circles, and orders out of a seed.
#include <testkit/catch.hpp>
#include <testkit/mvcc/hold_world.hpp>

#include <patina/base/random.hpp>
#include <patina/future.hpp>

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
using testkit::mvcc::add;
using testkit::mvcc::HoldWorld;
using testkit::mvcc::Locked;

TEST_CASE("4g.h02 Of five clients in a circle one is told of it, and four commit", "[4g.h02]") {
  HoldWorld world;
  std::vector<LockingTransaction> clients;
  for (int i = 0; i < 5; ++i) {
    clients.push_back(*world.run(LockingTransaction::begin(world.store)));
    REQUIRE(world.run(add(clients.back(), "k" + std::to_string(i), 1)).has_value());
  }
  step("each has its own key, and wants that of the next");
  const auto finish = [](LockingTransaction& client, std::string key) -> Task<std::size_t> {
    const Locked locked = co_await add(client, std::move(key), 10);
    if (locked.has_value()) {
      const auto outcome = co_await client.commit();
      co_return outcome.kind == TransactionOutcome::committed ? 0 : 99;
    }
    co_await client.rollback();
    co_return locked.error().cycle.size();
  };
  std::vector<Task<std::size_t>> tasks;
  for (std::size_t i = 0; i < 5; ++i)
    tasks.push_back(finish(clients[i], "k" + std::to_string((i + 1) % 5)));
  auto ends = world.run(patina::join_all(std::move(tasks)));
  std::sort(ends.begin(), ends.end());
  CHECK(ends == std::vector<std::size_t>{0, 0, 0, 0, 5});
  CHECK(world.now() < 1s);
  CHECK(world.locks() == 0);
}

TEST_CASE("4g.h03 A bank that locks accounts in any order begins again after deadlocks alone",
          "[4g.h03]") {
  HoldWorld world;
  patina::base::Random random(testkit::seed());
  const auto transfer = [&](std::string from, std::string to) -> Task<bool> {
    const auto body = [&](LockingTransaction& transaction) -> Task<Locked> {
      const Locked taken = co_await add(transaction, from, -1, 1ms);
      if (!taken.has_value()) co_return taken;
      co_return co_await add(transaction, to, 1, 1ms);
    };
    const auto outcome = co_await transact_locking(world.store, body);
    co_return outcome.has_value() && outcome->kind == TransactionOutcome::committed;
  };
  std::vector<Task<bool>> transfers;
  for (int i = 0; i < 40; ++i) {
    const auto from = random.below(6);
    const auto to = (from + 1 + random.below(5)) % 6;
    transfers.push_back(transfer("k" + std::to_string(from), "k" + std::to_string(to)));
  }
  step("40 clients move money between 6 accounts");
  for (const bool is_done : world.run(patina::join_all(std::move(transfers)))) CHECK(is_done);
  int sum = 0;
  for (int i = 0; i < 6; ++i) sum += std::stoi(world.read("k" + std::to_string(i)));
  CHECK(sum == 600);
  CHECK(world.locks() == 0);
}

TEST_CASE("4g.h04 Late and repeated requests to lock leave no lock behind", "[4g.h04]") {
  HoldWorld world;
  const auto ask_now = [&](Request request) { return *world.run(world.store.call(request)); };
  auto client = *world.run(LockingTransaction::begin(world.store));
  REQUIRE(world.run(add(client, "a", 1)).has_value());
  REQUIRE(world.run(client.get_for_update("b")).has_value());
  REQUIRE(world.run(client.commit()).kind == TransactionOutcome::committed);
  CHECK(world.locks() == 0);
  step("others change b, and then both requests come again");
  REQUIRE(world.run(testkit::mvcc::move_money(world.store, "b", "c")) == "committed");
  for (const std::string key : {"a", "b"}) {
    const Hold late{client.start(), key, client.start(), 1000};
    CHECK(std::get<Hold::Answer>(ask_now(late)).outcome == Hold::Outcome::ended);
  }
  CHECK(world.locks() == 0);
}

TEST_CASE("4g.h05 A request that is sent twice while it waits gets one answer, twice", "[4g.h05]") {
  HoldWorld world;
  auto holder = *world.run(LockingTransaction::begin(world.store));
  REQUIRE(world.run(add(holder, "a", 1)).has_value());
  const Timestamp start = *world.run(world.store.timestamp());
  const Hold request{start, "a", start, 1000};
  auto once = world.executor.spawn(ask(world.store, request));
  auto between = world.executor.spawn(testkit::mvcc::move_money(world.store, "a", "b"));
  auto again = world.executor.spawn(ask(world.store, request));
  world.run(patina::sleep_for(10ms));
  step("the holder commits, while the same request stands in line twice");
  REQUIRE(world.run(holder.commit()).kind == TransactionOutcome::committed);
  CHECK(world.run(std::move(once))->value == "101");
  CHECK(world.run(std::move(again))->value == "101");
  Release release{start, {"a"}};
  REQUIRE(world.run(ask(world.store, std::move(release))).has_value());
  CHECK(world.run(std::move(between)) == "committed");
}
