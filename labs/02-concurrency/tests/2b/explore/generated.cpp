// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2b under the explorer: random sequences of waits, timeouts and notifications.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>
#include <testkit/sequences.hpp>

#include <patina/condvar.hpp>
#include <patina/mutex.hpp>
#include <patina/rt/thread.hpp>

using namespace testkit;
namespace rt = patina::rt;

struct Counts {
  int tickets = 0;
  int waiting = 0;
};

// Each thread waits for one ticket.
struct TicketOffice {
  patina::Mutex<Counts> counts;
  patina::Condvar changed;
  std::vector<rt::thread> threads;

  void take(bool is_timed) {
    auto guard = counts.lock().value();
    const auto deadline = rt::clock::now() + std::chrono::seconds(1);
    ++guard->waiting;
    if (!is_timed) changed.wait_while(guard, [](Counts& now) { return now.tickets == 0; });
    for (bool is_over = !is_timed; !is_over && guard->tickets == 0;)
      is_over = changed.wait_until(guard, deadline);
    check(is_timed || guard->tickets > 0, "lock.wait-is-a-loop", "wait_while ends with a ticket");
    --guard->waiting;
    if (guard->tickets > 0) --guard->tickets;
  }
  void start(bool is_timed) {
    step(is_timed ? "start a thread that waits for a second" : "start a thread that waits");
    threads.emplace_back([this, is_timed] { take(is_timed); });
  }
  void give_one() {
    step("add a ticket, and notify_one");
    counts.with([](Counts& now) { ++now.tickets; });
    changed.notify_one();
  }
  void give(int tickets) {
    step(numbered("notify_all, and hold the lock until all others sleep; new tickets: ", tickets));
    auto guard = counts.lock().value();
    guard->tickets += tickets;
    changed.notify_all();
    explore::await_sleep_of_others();
  }
  void settle() {
    step("wait until all other threads sleep");
    explore::await_sleep_of_others();
    check(counts.with([](Counts& now) { return now.tickets == 0 || now.waiting == 0; }),
          "no thread sleeps on while there is a ticket for it");
  }
  void play(Dice dice, std::size_t length) {
    // A random operation starts a new thread with a probability of `starts` in 8.
    const std::size_t starts = 1 + dice.below(6);
    for (std::size_t i = 0; i < length; ++i) {
      if (dice.next() % 8 < starts)
        start(dice.one_in(3));
      else if (dice.one_in(2))
        give_one();
      else
        give(static_cast<int>(dice.below(3)));
      if (dice.one_in(2)) settle();
    }
    give(static_cast<int>(length));
    settle();
    for (rt::thread& each : threads) each.join();
  }
};

// Plays random sequences, and calls `then` after each. Short sequences come first, so that a
// failure is reported with a short one.
static void after_each_sequence(std::size_t length_max, void (*then)(TicketOffice&)) {
  Dice dice(seed());
  for (std::size_t i = 0; i < 12 * length_max; ++i) {
    const auto body = [&, drawn = dice.next()] {
      TicketOffice office;
      office.play(Dice(drawn), 1 + i / 12);
      then(office);
    };
    if (explore::explore({.plan = explore::Plan::random, .executions_max = 12}, body).has_failed())
      return;
  }
}

TEST_CASE("2b.32 In any sequence of waits and timeouts, a thread sleeps until it can go on",
          "[2b.32]") {
  after_each_sequence(15, [](TicketOffice&) {});
}

TEST_CASE("2b.33 Once no thread waits any more, a notification makes no system call", "[2b.33]") {
  after_each_sequence(4, [](TicketOffice& office) {
    // This first notification may still make a system call, to clear a "has waiters" flag.
    office.give(0);
    // A Condvar may contain a lock, and that lock may call unpark on every unlock. So measure the
    // futex calls of one lock and unlock, and allow three times as many.
    const std::uint64_t before = explore::futex_calls();
    office.counts.with([](Counts&) {});
    const std::uint64_t allowed = before + 3 * (explore::futex_calls() - before);
    step("notify_one and notify_all");
    office.changed.notify_one();
    office.changed.notify_all();
    check(explore::futex_calls() <= allowed, "without a waiting thread, nobody calls unpark");
  });
}

TEST_CASE("2b.34 wait_while does not wait if its predicate is false from the start", "[2b.34]") {
  step("call wait_while when the ticket is there already; nobody will notify");
  explore::explore([] {
    TicketOffice office;
    office.counts.get_mut().tickets = 1;
    office.take(false);
  });
  step("call wait_while with a predicate that takes the ticket: it gets the value itself, once");
  explore::explore([] {
    const patina::Mutex<int> tickets(2);
    auto guard = tickets.lock().value();
    patina::Condvar().wait_while(guard, [](int& left) { return left-- == 0; });
    check(*guard == 1, "a predicate that returns false is not called again");
  });
}
