// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2g in threads of the system: many readers and writers, once, and a barrier.
#include <testkit/catch.hpp>
#include <testkit/rule.hpp>

#include <patina/barrier.hpp>
#include <patina/once.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/rt/clock.hpp>
#include <patina/rt/thread.hpp>
#include <patina/rwlock.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <thread>
#include <vector>

using namespace testkit;
using patina::Barrier;
using patina::OnceCell;
using patina::RwLock;
using patina::rt::thread;

struct Page {
  long words = 0;
  long copy = 0;
};

TEST_CASE("2g.19 Readers and writers in four threads see whole pages, and lose none", "[2g.19]") {
  const RwLock<Page> page(Page{});
  patina::rt::atomic<int> torn{0};
  const auto work = [&](int writes_every) {
    for (int i = 0; i < 2000; ++i) {
      if (i % writes_every == 0) {
        auto guard = page.write();
        ++guard->words;
        guard->copy = guard->words;
      } else {
        const auto guard = page.read();
        if (guard->words != guard->copy) ++torn;
      }
    }
  };
  step("write at every second turn in two threads, and at every tenth in two others");
  std::vector<thread> threads;
  for (const int every : {2, 2, 10, 10}) threads.emplace_back(work, every);
  for (thread& one : threads) one.join();
  CHECK(torn == 0);
  CHECK(page.read()->words == 2400);
}

TEST_CASE("2g.20 Threads that meet at a barrier make one value together, round after round",
          "[2g.20]") {
  constexpr int rounds = 100;
  const Barrier barrier(3);
  const std::vector<OnceCell<std::string>> cells(rounds);
  patina::rt::atomic<int> made{0};
  patina::rt::atomic<int> leaders{0};
  const auto work = [&] {
    for (int round = 0; round < rounds; ++round) {
      leaders += barrier.arrive_and_wait() ? 1 : 0;
      const auto& cell = cells[static_cast<std::size_t>(round)];
      const std::string& text = cell.get_or_init([&] { return std::to_string(made++); });
      check(text == std::to_string(round), "the value of this round is made in this round");
      barrier.arrive_and_wait();
    }
  };
  step("let three threads make 100 values");
  thread second(work), third(work);
  work();
  second.join();
  third.join();
  CHECK(made == rounds);
  CHECK(leaders == rounds);
}

TEST_CASE("2g.21 A thread that waits with the longest duration waits, and gets the lock",
          "[2g.21]") {
  using std::chrono::hours;
  const RwLock<int> lock(7);
  patina::rt::atomic<int> inside{0};
  std::optional<patina::WriteGuard<int>> guard(lock.write());
  step("try to read and to write for the longest time that there is, while somebody writes");
  thread reader([&] { inside += lock.try_read_for(hours::max()).has_value() ? 1 : 0; });
  thread writer([&] {
    inside += lock.try_write_for(patina::rt::clock::duration::max()).has_value() ? 1 : 0;
  });
  std::this_thread::sleep_for(std::chrono::milliseconds(20));
  guard.reset();
  reader.join();
  writer.join();
  CHECK(inside == 2);
}

TEST_CASE("2g.23 A barrier still works after seventy thousand rounds", "[2g.23]") {
  constexpr int rounds = 70'000;
  const Barrier barrier(2);
  patina::rt::atomic<int> leaders{0};
  const auto work = [&] {
    for (int round = 0; round < rounds; ++round) leaders += barrier.arrive_and_wait() ? 1 : 0;
  };
  step("meet in two threads, again and again");
  thread other(work);
  work();
  other.join();
  CHECK(leaders == rounds);
}

// Gives other threads the time to fall asleep. A right lock passes with any delay.
static void let_them_sleep() { std::this_thread::sleep_for(std::chrono::milliseconds(10)); }

// Returns true iff `count` reaches `wanted` within four seconds.
static bool reaches(const patina::rt::atomic<int>& count, int wanted) {
  const auto end = patina::rt::clock::now() + std::chrono::seconds(4);
  while (count < wanted && patina::rt::clock::now() < end) let_them_sleep();
  return count >= wanted;
}

TEST_CASE("2g.25 A waiting writer keeps out readers that wait, with a deadline or without",
          "[2g.25]") {
  const RwLock<int> lock(7);
  patina::rt::atomic<int> inside{0};
  std::optional first(lock.read());
  step("hold a guard to read until a writer waits");
  thread writer([&] { const auto writing = lock.write(); });
  const auto end = patina::rt::clock::now() + std::chrono::seconds(4);
  while (lock.try_read().has_value() && patina::rt::clock::now() < end) let_them_sleep();
  step("ask to read in two more threads");
  thread timed([&] { inside += lock.try_read_for(std::chrono::hours(1)).has_value() ? 1 : 0; });
  thread patient([&] {
    const auto reading = lock.read();
    ++inside;
  });
  let_them_sleep();
  const int readers_that_passed_the_writer = inside;
  first.reset();
  writer.join(), timed.join(), patient.join();
  CHECK(readers_that_passed_the_writer == 0);
}

TEST_CASE("2g.26 A downgrade, and a writer that gives up, let all sleeping readers in", "[2g.26]") {
  const RwLock<int> lock(7);
  patina::rt::atomic<int> inside{0};
  const auto read = [&] {
    const auto reading = lock.read();
    ++inside;
  };
  step("let two readers wait for a writer, which then downgrades");
  auto writing = lock.write();
  thread one(read), two(read);
  let_them_sleep();
  std::optional reading(std::move(writing).downgrade());
  check(reaches(inside, 2), "after a downgrade the waiting readers come in");
  step_about("sync.gives-up", "let two readers wait behind a writer that gives up after 30 ms");
  thread writer([&] { static_cast<void>(lock.try_write_for(std::chrono::milliseconds(30))); });
  let_them_sleep();
  thread three(read), four(read);
  writer.join();
  check(reaches(inside, 4), "all readers come in when the writer has given up");
  reading.reset();
  one.join(), two.join(), three.join(), four.join();
}

TEST_CASE(
    "2g.27 While one thread makes the value, get finds none, and set and all other callers wait "
    "for it",
    "[2g.27]") {
  const OnceCell<int> cell;
  patina::rt::atomic<int> served{0};
  std::vector<thread> threads;
  step("start three callers from inside of the function, and give them time to fall asleep");
  cell.get_or_init([&] {
    threads.emplace_back([&] { served += cell.set(2) == 2 && cell.get() != nullptr ? 1 : 0; });
    for (int i = 0; i < 2; ++i)
      threads.emplace_back([&] { served += cell.get_or_init([] { return 3; }) == 1 ? 1 : 0; });
    thread([&] { check(cell.get() == nullptr, "get finds no value before it is made"); }).join();
    let_them_sleep();
    return 1;
  });
  check(reaches(served, 3), "each caller waits, is woken, and finds the first value");
  for (thread& one : threads) one.join();
}
