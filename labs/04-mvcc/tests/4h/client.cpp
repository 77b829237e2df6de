// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4h: clients whose transactions are committed in one round.
#include <testkit/catch.hpp>

#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/spin_limit.hpp>
#include <testkit/mvcc/subject.hpp>
#include <testkit/mvcc/subject_async.hpp>

#include <chrono>
#include <string>
#include <utility>
#include <variant>
#include <vector>

using namespace testkit;
using namespace patina::mvcc;
using namespace std::chrono_literals;
using patina::Task;
using Kind = TransactionOutcome::Kind;

namespace {

const std::vector<std::string> three = {"a", "b", "c"};

// Sets every key to the same value, in one transaction.
Task<TransactionOutcome> put_all(Service& service, std::string value,
                                 std::vector<std::string> keys = three) {
  auto transaction = co_await subject::Transaction::begin(service);
  for (const std::string& key : keys) transaction->put(key, value);
  co_return co_await transaction->commit();
}

// The values of all keys as a new transaction reads them: "1 1 1".
Task<std::string> read_all(Service& service) {
  auto transaction = co_await subject::Transaction::begin(service);
  std::string text;
  for (const std::string& key : three) {
    const auto value = co_await transaction->get(key);
    text += (text.empty() ? "" : " ") + (value.has_value() ? value->value_or("-") : "unreachable");
  }
  co_return text;
}

// One client's wire to the store; everybody else has another one.
struct AsyncWorld : TracedWorld {
  subject::AsyncCommits client{wire, executor};
  Wire clean{store};
  subject::AsyncCommits others{clean, executor};

  AsyncWorld() { limit_spinning(*this, clean); }

  // Locks become records in the background: not if these requests get lost.
  void keep_locks() {
    wire.on_request = [](const Request& request, int) {
      return std::holds_alternative<Resolve>(request) ? Wire::lose_request : Wire::arrives;
    };
  }
};

}  // namespace

TEST_CASE("4h.13 The client knows after one round of requests that it has committed", "[4h.13]") {
  step("commit a, b and c; each request takes a second");
  AsyncWorld world;
  world.wire.delay = 1s;
  const TransactionOutcome outcome = world.run(put_all(world.client, "1"));
  CHECK(outcome.kind == Kind::committed);
  CHECK(world.now() == 1s);
  CHECK(world.wire.count<Commit>() == 0);
  step("its locks become records in the background");
  world.run(patina::sleep_for(1500ms));
  CHECK(world.locks() == 0);
  CHECK_ABOUT("async.atomic", world.run(read_all(world.clean)) == "1 1 1");
}

TEST_CASE(
    "4h.14 A transaction that begins after the commit sees it, although there are only locks yet",
    "[4h.14]") {
  AsyncWorld world;
  world.run(put_all(world.others, "1"));
  world.keep_locks();
  const TransactionOutcome outcome = world.run(put_all(world.client, "2"));
  CHECK_ABOUT("async.one-round", outcome.kind == Kind::committed);
  CHECK_ABOUT("async.one-round", world.locks() == 3);
  step("read while the client is still alive");
  CHECK(world.run(read_all(world.others)) == "2 2 2");
  CHECK(world.now() < 3s);
  CHECK(world.locks() == 0);
}

TEST_CASE(
    "4h.15 A read at a timestamp always gives the same value: nobody commits before it afterwards",
    "[4h.15]") {
  AsyncWorld world;
  world.run(put_all(world.others, "1"));
  Get reading{"b", {}, {}};
  const auto value = [&] {
    return std::get<Get::Answer>(*world.store.execute_now(reading)).value.value_or("locked");
  };
  world.wire.on_request = [&](const Request& request, int) {
    if (std::holds_alternative<Prewrite>(request)) {
      step("somebody reads b, just before the writer locks its keys");
      reading.at = world.store.timestamp_now();
      CHECK(value() == "1");
    }
    return Wire::arrives;
  };
  CHECK(world.run(put_all(world.client, "2")).at > reading.at);
  step("read again at the same timestamp");
  CHECK(value() == "1");
}

// A client's first request meets this fate, and then the client is dead. returns what others see.
static std::string seen_after(Wire::Fate fate, std::chrono::seconds later) {
  AsyncWorld world;
  world.run(put_all(world.others, "1"));
  world.wire.on_request = [fate](const Request&, int sent) { return sent == 0 ? fate : Wire::die; };
  bool has_died = false;
  try {
    world.run(put_all(world.client, "2"));
  } catch (const Wire::Died&) {
    has_died = true;
  }
  CHECK(has_died);
  world.run(patina::sleep_for(later));
  const std::string seen = world.run(read_all(world.others));
  step("what was still under way arrives a minute later");
  world.run(patina::sleep_for(1min));
  world.wire.deliver_late();
  CHECK(world.run(read_all(world.others)) == seen);
  CHECK(world.run(put_all(world.others, "3")).kind == Kind::committed);
  CHECK(world.run(read_all(world.others)) == "3 3 3");
  CHECK(world.locks() == 0);
  return seen;
}

TEST_CASE("4h.16 Wherever a client dies, others see all of its writes or none", "[4h.16]") {
  for (const std::chrono::seconds later : {0s, 60s}) {
    step("others come " + std::to_string(later.count()) + " seconds after the client has died");
    CHECK(seen_after(Wire::die, later) == "1 1 1");
    step("now only the primary key is locked");
    CHECK(seen_after(Wire::arrive_in_part, later) == "1 1 1");
    step("now all keys are locked, but the client has never heard of it");
    CHECK(seen_after(Wire::lose_answer, later) == "2 2 2");
  }
}

TEST_CASE("4h.17 A client that gets no answer finds out whether it has committed", "[4h.17]") {
  for (const Wire::Fate fate : {Wire::lose_answer, Wire::arrive_in_part}) {
    AsyncWorld world;
    world.run(put_all(world.others, "1"));
    step(fate == Wire::lose_answer ? "all keys are locked" : "one key is locked");
    world.wire.on_request = [&](const Request& request, int) {
      return std::holds_alternative<Prewrite>(request) ? fate : Wire::arrives;
    };
    const bool is_committed = fate == Wire::lose_answer;
    const TransactionOutcome outcome = world.run(put_all(world.client, "2"));
    CHECK(outcome.kind == (is_committed ? Kind::committed : Kind::conflict));
    step("its prewrites arrive once more");
    world.wire.deliver_late();
    CHECK(world.run(read_all(world.others)) == (is_committed ? "2 2 2" : "1 1 1"));
  }
}

TEST_CASE("4h.18 A transaction that has too many keys, or would commit too late, takes two phases",
          "[4h.18]") {
  step("commit one key more than keys_max: that takes a Commit");
  AsyncWorld world;
  std::vector<std::string> keys = three;
  while (keys.size() <= subject::AsyncCommits::keys_max)
    keys.push_back("k" + std::to_string(keys.size()));
  CHECK(world.run(put_all(world.client, "1", keys)).kind == Kind::committed);
  CHECK(world.wire.count<Commit>() == 1);
  keys.pop_back();
  step_about("async.one-round", "commit exactly keys_max keys: that takes no Commit");
  CHECK(world.run(put_all(world.client, "2", keys)).kind == Kind::committed);
  CHECK(world.wire.count<Commit>() == 1);
  step("somebody reads a at a moment that is a minute ahead");
  const Timestamp ahead = make_timestamp(milliseconds_of(world.store.timestamp_now()) + 60'000);
  static_cast<void>(world.store.execute_now(Get{"a", ahead, {}}));
  CHECK(world.run(put_all(world.client, "3")).kind == Kind::committed);
  CHECK(world.wire.count<Commit>() == 2);
  CHECK_ABOUT("async.atomic", world.run(read_all(world.others)) == "3 3 3");
}
