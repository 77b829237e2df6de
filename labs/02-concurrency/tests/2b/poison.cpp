// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2b: what becomes of a value whose holder an exception threw out.
#include <testkit/blame.hpp>
#include <testkit/catch.hpp>

#include <patina/mutex.hpp>

#include <optional>
#include <stdexcept>
#include <utility>

using namespace testkit;
using patina::Mutex;

struct Ledger {
  int from = 100;
  int to = 0;
};

static void transfer_and_break(const Mutex<Ledger>& mutex) {
  auto ledger = mutex.lock().value();
  ledger->from -= 40;
  throw std::runtime_error("between the two halves of a transfer");
}

TEST_CASE("2b.09 A guard that is destroyed by an exception poisons the Mutex, and unlocks it",
          "[2b.09]") {
  const Mutex<Ledger> mutex;
  CHECK_FALSE(mutex.is_poisoned());
  step("throw while the lock is held");
  CHECK_THROWS_AS(transfer_and_break(mutex), std::runtime_error);
  CHECK(mutex.is_poisoned());
  step("lock, and try to lock");
  CHECK_FALSE(mutex.lock().has_value());
  const auto refused = mutex.try_lock();
  REQUIRE_FALSE(refused.has_value());
  CHECK(refused.error().is_poisoned());
  CHECK_FALSE(refused.error().is_would_block());
}

TEST_CASE("2b.10 A thread can get a poisoned value, repair it, and declare it good again",
          "[2b.10]") {
  const Mutex<Ledger> mutex;
  CHECK_THROWS_AS(transfer_and_break(mutex), std::runtime_error);
  {
    step("take the guard out of the error, and finish the transfer");
    auto answer = mutex.lock();
    REQUIRE_FALSE(answer.has_value());
    auto ledger = std::move(answer).error().into_guard();
    ledger->to += 40;
    mutex.clear_poison();
  }
  step("lock again");
  const auto ledger = mutex.lock().value();
  CHECK(ledger->from + ledger->to == 100);
}

TEST_CASE("2b.11 with asserts on a poisoned value, and poisons the value if its function throws",
          "[2b.11]") {
  const Mutex<Ledger> mutex;
  step("throw out of the function");
  CHECK_THROWS_AS(mutex.with([](Ledger&) { throw std::runtime_error("broken"); }),
                  std::runtime_error);
  CHECK(mutex.is_poisoned());
  step("use the value all the same");
  const unsigned line = __LINE__ + 1;
  const Death death = death_of([&] { mutex.with([](Ledger& ledger) { ledger.to = 1; }); });
  CHECK(death.asserted());
  CHECK(death.says("poison"));
  CHECK(blame_in(death) == own_line(line));
}

// Writes a line into a log, whatever it is that ends its scope.
struct LogsItsEnd {
  const Mutex<int>& log;
  ~LogsItsEnd() {
    auto lines = log.lock().value();
    *lines += 1;
  }
};

TEST_CASE("2b.12 An exception that was under way before the lock was taken does not poison",
          "[2b.12]") {
  const Mutex<int> log(0);
  step("throw through a scope whose end locks, writes and unlocks");
  try {
    const LogsItsEnd at_end{log};
    throw std::runtime_error("somebody else's");
  } catch (const std::runtime_error&) {
  }
  CHECK_FALSE(log.is_poisoned());
  step("return normally through the same");
  { const LogsItsEnd at_end{log}; }
  CHECK(log.lock().has_value());
  CHECK(log.with([](int& lines) { return lines; }) == 2);
}

// Calls `f` from a destructor, while an exception is under way.
template <class F>
static void while_unwinding(F f) {
  struct AtEnd {
    F& f;
    ~AtEnd() { f(); }
  };
  try {
    const AtEnd at_end{f};
    throw std::runtime_error("the first exception");
  } catch (const std::runtime_error&) {
  }
}

TEST_CASE("2b.27 A guard that is assigned remembers which exceptions came before its new lock",
          "[2b.27]") {
  const Mutex<int> before(0), during(0);
  std::optional guard(before.lock().value());
  step("while an exception is under way, assign a new lock to an older guard, and drop it");
  while_unwinding([&] {
    *guard = during.lock().value();
    guard.reset();
  });
  CHECK_FALSE(during.is_poisoned());
}

TEST_CASE("2b.28 A second exception poisons a lock that was taken while the first was under way",
          "[2b.28]") {
  const Mutex<Ledger> mutex;
  step("while an exception is under way, lock, throw another one, and catch it");
  while_unwinding([&] {
    try {
      transfer_and_break(mutex);
    } catch (const std::runtime_error&) {
    }
  });
  CHECK(mutex.is_poisoned());
}

TEST_CASE("2b.29 A poisoned Mutex still locks, and stays poisoned until clear_poison", "[2b.29]") {
  Mutex<Ledger> mutex;
  CHECK_THROWS_AS(transfer_and_break(mutex), std::runtime_error);
  {
    step("take the guard out of the error of try_lock, and try again while it lives");
    auto answer = mutex.try_lock();
    REQUIRE_FALSE(answer.has_value());
    const auto ledger = std::move(answer).error().into_guard();
    CHECK(ledger->from == 60);
    const auto second = mutex.try_lock();
    REQUIRE_FALSE(second.has_value());
    CHECK(second.error().is_would_block());
  }
  step("use the poisoned value as its only owner");
  CHECK(mutex.get_mut().from == 60);
  CHECK(mutex.is_poisoned());
  CHECK(std::move(mutex).into_inner().from == 60);
}
