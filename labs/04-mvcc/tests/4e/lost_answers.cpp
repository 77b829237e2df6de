// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4e: what a client may say when answers are lost, and what it leaves behind when it dies.
#include <testkit/catch.hpp>

#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject.hpp>

#include <chrono>
#include <string>
#include <utility>
#include <variant>

using namespace testkit;
using namespace patina::mvcc;
using patina::Task;

// Sets every key to the same value, in one transaction.
static Task<TransactionOutcome> put_all(Service& service, std::string value) {
  auto transaction = co_await subject::Transaction::begin(service);
  for (const char* const key : {"a", "b", "c"}) transaction->put(key, value);
  co_return co_await transaction->commit();
}

// The values of all keys as a new transaction reads them: "1 1 1".
static Task<std::string> read_all(Service& service) {
  auto transaction = co_await subject::Transaction::begin(service);
  std::string text;
  for (const char* const key : {"a", "b", "c"}) {
    const auto value = co_await transaction->get(key);
    text += (text.empty() ? "" : " ") + (value.has_value() ? value->value_or("-") : "unreachable");
  }
  co_return text;
}

// Does this request decide that the transaction is committed?
static bool decides(const Request& request) { return std::holds_alternative<Commit>(request); }

TEST_CASE(
    "4e.06 If the answer to the commit is lost, the client asks again, and the transaction is "
    "committed once",
    "[4e.06]") {
  step("write a, b and c; the first three answers to the commit are lost");
  TracedWorld world;
  int lost = 0;
  world.wire.on_request = [&](const Request& request, int) {
    return decides(request) && lost++ < 3 ? Wire::lose_answer : Wire::arrives;
  };
  const TransactionOutcome outcome = world.run(put_all(world.wire, "1"));
  CHECK(outcome.kind == TransactionOutcome::committed);
  CHECK(lost > 3);
  CHECK_ABOUT("client.atomic", world.run(read_all(world.store)) == "1 1 1");
  CHECK(world.rows(patina::storage::Family::write) == 3);
}

TEST_CASE(
    "4e.07 If the commit gets no answer at all, the outcome is undetermined, whether it was "
    "committed or not",
    "[4e.07]") {
  for (const Wire::Fate fate : {Wire::lose_answer, Wire::lose_request}) {
    step(fate == Wire::lose_answer ? "lose every answer" : "lose every request");
    TracedWorld world;
    bool is_cut = false;
    world.wire.on_request = [&](const Request& request, int) {
      is_cut = is_cut || decides(request);
      return is_cut ? fate : Wire::arrives;
    };
    const TransactionOutcome outcome = world.run(put_all(world.wire, "1"));
    CHECK(outcome.kind == TransactionOutcome::undetermined);
    world.run(patina::sleep_for(std::chrono::minutes(1)));
    const std::string seen = world.run(read_all(world.store));
    CHECK_ABOUT("client.atomic", seen == (fate == Wire::lose_answer ? "1 1 1" : "- - -"));
  }
}

TEST_CASE("4e.08 If the answer to a one-phase commit is lost, the outcome is undetermined, too",
          "[4e.08]") {
  TracedWorld world;
  world.wire.is_divided = false;
  step("commit without faults: that takes one request");
  CHECK(world.run(put_all(world.wire, "1")).kind == TransactionOutcome::committed);
  CHECK(world.wire.requests().size() == 1);
  step("lose every answer");
  world.wire.on_request = [](const Request&, int) { return Wire::lose_answer; };
  CHECK_ABOUT("client.undetermined",
              world.run(put_all(world.wire, "2")).kind == TransactionOutcome::undetermined);
}

// Lets a client die before its request `number`. returns false if it had sent all by then.
static bool dies_before(MvccWorld& world, int number) {
  world.wire.on_request = [number](const Request&, int sent) {
    return sent == number ? Wire::die : Wire::arrives;
  };
  try {
    world.run(put_all(world.wire, "2"));
    return false;
  } catch (const Wire::Died&) {
    return true;
  }
}

// Lets a client die at every step. returns how often its writes were there afterwards.
static int committed_by_the_dead(std::chrono::seconds later) {
  bool has_died = true;
  int committed = 0;
  for (int number = 0; has_died; ++number) {
    TracedWorld world;
    world.run(put_all(world.store, "1"));
    step("a client dies before its request " + std::to_string(number));
    has_died = dies_before(world, number);
    world.run(patina::sleep_for(later));
    const std::string seen = world.run(read_all(world.store));
    CHECK((seen == "1 1 1" || seen == "2 2 2"));
    committed += seen == "2 2 2";
    step("a minute later somebody else writes the same keys");
    world.run(patina::sleep_for(std::chrono::minutes(1)));
    CHECK(world.run(read_all(world.store)) == seen);
    CHECK(world.run(put_all(world.store, "3")).kind == TransactionOutcome::committed);
    CHECK(world.run(read_all(world.store)) == "3 3 3");
    CHECK(world.locks() == 0);
  }
  return committed;
}

TEST_CASE(
    "4e.09 Wherever a client dies, others see all of its writes or none, and remove its locks",
    "[4e.09]") {
  step("other clients read while the client may still be alive");
  CHECK(committed_by_the_dead(std::chrono::seconds(0)) > 0);
  step("other clients read when its time to live is over");
  CHECK(committed_by_the_dead(std::chrono::seconds(60)) > 0);
}

TEST_CASE("4e.10 Requests that arrive twice or late do no harm", "[4e.10]") {
  TracedWorld world;
  step("every request arrives twice");
  world.wire.on_request = [](const Request&, int) { return Wire::arrive_twice; };
  CHECK(world.run(put_all(world.wire, "1")).kind == TransactionOutcome::committed);
  step("the first request is held back, and the client sends another one");
  world.wire.on_request = [&, first = true](const Request&, int) mutable {
    return std::exchange(first, false) ? Wire::hold_back : Wire::arrives;
  };
  CHECK(world.run(put_all(world.wire, "2")).kind == TransactionOutcome::committed);
  CHECK(world.run(put_all(world.store, "3")).kind == TransactionOutcome::committed);
  step("the first request arrives now");
  world.wire.deliver_late();
  CHECK(world.run(read_all(world.store)) == "3 3 3");
  CHECK(world.locks() == 0);
}

TEST_CASE(
    "4e.51 A client whose prewrites get no answer reports a conflict only if they can never commit",
    "[4e.51]") {
  for (const Wire::Fate fate : {Wire::lose_answer, Wire::hold_back}) {
    TracedWorld world;
    world.wire.is_divided = false;
    world.wire.on_request = [fate](const Request& request, int) {
      return std::holds_alternative<Prewrite>(request) ? fate : Wire::arrives;
    };
    const bool has_arrived = fate == Wire::lose_answer;
    step(has_arrived ? "a one-phase commit arrives, but every answer to it is lost"
                     : "a one-phase commit is delayed, until after the client has given up");
    const TransactionOutcome outcome = world.run(put_all(world.wire, "1"));
    CHECK(outcome.kind !=
          (has_arrived ? TransactionOutcome::conflict : TransactionOutcome::committed));
    step("all prewrites have arrived; read the keys");
    world.wire.deliver_late();
    const bool is_refused = outcome.kind == TransactionOutcome::conflict;
    if (is_refused) CHECK(world.run(read_all(world.store)) == "- - -");
  }
}

TEST_CASE("4e.52 A client that gets no commit timestamp reports a conflict, and removes its locks",
          "[4e.52]") {
  TracedWorld world;
  world.wire.on_request = [&](const Request&, int) {
    world.wire.is_cut = true;
    return Wire::arrives;
  };
  step("write a, b and c; from the first request on, nobody gives timestamps");
  CHECK(world.run(put_all(world.wire, "1")).kind == TransactionOutcome::conflict);
  CHECK(world.locks() == 0);
}

TEST_CASE(
    "4e.53 A read is sent again if its answer is lost, and gives Unreachable if none ever comes",
    "[4e.53]") {
  TracedWorld world;
  world.run(put_all(world.store, "1"));
  subject::Transaction reader = *world.run(subject::Transaction::begin(world.wire));
  step_about("client.lost-answers", "get and scan, while every other answer is lost");
  world.wire.on_request = [](const Request&, int number) {
    return number % 2 == 0 ? Wire::lose_answer : Wire::arrives;
  };
  CHECK(world.run(reader.get("a")).has_value());
  CHECK(world.run(reader.scan(Range())).has_value());
  step("get and scan, while every request is lost");
  world.wire.on_request = [](const Request&, int) { return Wire::lose_request; };
  CHECK_FALSE(world.run(reader.get("b")).has_value());
  CHECK_FALSE(world.run(reader.scan(Range("b"))).has_value());
}
