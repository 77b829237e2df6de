// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2g: what one thread can see of a RwLock and of a OnceCell.
#include <testkit/catch.hpp>
#include <testkit/delicate.hpp>
#include <testkit/rule.hpp>

#include <patina/barrier.hpp>
#include <patina/once.hpp>
#include <patina/rt/clock.hpp>
#include <patina/rwlock.hpp>
#include <patina/send.hpp>

#include <chrono>
#include <stdexcept>
#include <string>

using namespace testkit;
using patina::OnceCell;
using patina::ReadGuard;
using patina::RwLock;
using patina::Send;
using patina::Sync;
using patina::WriteGuard;
using namespace std::chrono_literals;

// May go from thread to thread, and is for one at a time.
struct Sendable {
  PATINA_UNSAFE_SEND(Sendable, true);
};

TEST_CASE("2g.08 If the lock is taken, a try says so at once, and a timed call at its deadline",
          "[2g.08]") {
  const RwLock<int> lock(7);
  step_about("sync.readers-or-writer", "hold a guard to read, and try to read and to write");
  {
    const auto reading = lock.read();
    CHECK(*reading == 7);
    CHECK(lock.try_read().has_value());
    CHECK(lock.try_read_for(24h).has_value());
    CHECK_FALSE(lock.try_write().has_value());
    step("wait for 1 ms to write, give up, and try to read again");
    CHECK_FALSE(lock.try_write_for(1ms).has_value());
    CHECK(lock.try_read().has_value());
  }
  step_about("sync.readers-or-writer", "hold a guard to write, and try to read and to write");
  {
    auto writing = lock.write();
    *writing = 8;
    CHECK_FALSE(lock.try_read().has_value());
    CHECK_FALSE(lock.try_read_for(1ms).has_value());
    CHECK_FALSE(lock.try_write_until(patina::rt::clock::now()).has_value());
  }
  step("while nobody is inside, at a time long past");
  CHECK(lock.try_write_until({}).has_value());
  const auto reading = lock.try_read_until({});
  CHECK(**reading == 8);
}

TEST_CASE("2g.09 Readers in several threads use one value: RwLock asks more than Mutex",
          "[2g.09]") {
  RwLock<Sendable> lock{Sendable()};
  step("call get_mut, which asks is_locked");
  static_cast<void>(lock.get_mut());
  step("ask for Send and Sync, which the two lines at the end of class RwLock decide");
  CHECK((Send<RwLock<int>> && Sync<RwLock<int>>));
  CHECK(Send<RwLock<Sendable>>);
  CHECK_FALSE(Sync<RwLock<Sendable>>);
  CHECK_FALSE(Send<RwLock<int*>>);
  CHECK_FALSE(Send<ReadGuard<int>>);
  CHECK_FALSE(Send<WriteGuard<int>>);
  step_about("sync.readers-or-writer", "ask for the value while a guard is alive");
  CHECK(death_of([] {
          RwLock<int> numbers(7);
          const auto guard = numbers.read();
          numbers.get_mut() = 8;
        }).asserted());
}

TEST_CASE("2g.10 The value of a OnceCell is made once, and stays from then on", "[2g.10]") {
  OnceCell<std::string> cell;
  step_about("sync.once-again", "look for it before it is made, and fail to make it");
  CHECK((cell.get() == nullptr));
  CHECK_THROWS_AS(cell.get_or_init([]() -> std::string { throw std::runtime_error("no paper"); }),
                  std::runtime_error);
  CHECK((cell.get() == nullptr));
  step("make it");
  CHECK(cell.get_or_init([] { return std::string("first"); }) == "first");
  CHECK(cell.get_or_init([] { return std::string("second"); }) == "first");
  step("and try to set another one");
  CHECK(cell.set("third").value() == "third");
  CHECK(*cell.get() == "first");
  step("set the value of an empty cell");
  const OnceCell<std::string> empty;
  CHECK_FALSE(empty.set("only").has_value());
  CHECK(empty.get_or_init([] { return std::string("late"); }) == "only");
  step(std::string("make a value by a function that sets another cell") + kDelicate);
  const OnceCell<Delicate> outer, inner;
  const auto make = [&] {
    static_cast<void>(inner.set(Delicate(1)));
    return Delicate(2);
  };
  CHECK(outer.get_or_init(make).state() == "2");
  CHECK(inner.set(Delicate(3)).value().state() == "3");
  CHECK(inner.get()->state() == "1");
}

// As a guard of a lock is: two threads may look at it, and only its own may change it.
struct Guarding {
  PATINA_UNSAFE_SYNC(Guarding, true);
};

TEST_CASE("2g.22 A RwLock hands its value to writers in other threads: it must be Send, too",
          "[2g.22]") {
  RwLock<Guarding> lock{Guarding()};
  static_cast<void>(lock.get_mut());
  step("ask for Send and Sync of a RwLock whose value is Sync, but not Send");
  CHECK(Sync<Guarding>);
  CHECK_FALSE(Sync<RwLock<Guarding>>);
  CHECK_FALSE(Send<RwLock<Guarding>>);
  step("ask the same of a OnceCell, whose value one thread makes and all threads read");
  CHECK(Sync<OnceCell<int>>);
  CHECK(Send<OnceCell<Sendable>>);
  CHECK_FALSE(Sync<OnceCell<Sendable>>);
  CHECK_FALSE(Send<OnceCell<Guarding>>);
  CHECK_FALSE(Sync<OnceCell<Guarding>>);
}

TEST_CASE(
    "2g.28 A timed call gives up at its deadline and not before, and leaves the lock as it was",
    "[2g.28]") {
  using patina::rt::clock;
  patina::RawRwLock lock;
  lock.lock_write();
  step("wait to read and to write for 2 ms each, while a writer is inside");
  const auto first = clock::now() + 2ms;
  REQUIRE_FALSE(lock.lock_read_until(first));
  check(clock::now() >= first, "lock_read_until gives up only at its deadline");
  const auto second = clock::now() + 2ms;
  REQUIRE_FALSE(lock.lock_write_until(second));
  check(clock::now() >= second, "lock_write_until gives up only at its deadline");
  step("look at the lock: the writer is still inside");
  CHECK(lock.is_locked());
  REQUIRE_FALSE(lock.try_lock_read());
  step("let the writer leave");
  lock.unlock_write();
  CHECK_FALSE(lock.is_locked());
  step_about("sync.readers-or-writer", "let 5000 readers in, and let them leave one by one");
  for (int i = 0; i < 5000; ++i) REQUIRE(lock.try_lock_read());
  for (int i = 0; i < 5000; ++i) {
    REQUIRE_FALSE(lock.try_lock_write());
    lock.unlock_read();
  }
  CHECK_FALSE(lock.is_locked());
}

TEST_CASE("2g.29 A barrier for one thread never waits, and this thread leads every round",
          "[2g.29]") {
  const patina::Barrier barrier(1);
  step("arrive three times");
  for (int round = 0; round < 3; ++round) CHECK(barrier.arrive_and_wait());
}
