// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2d under the explorer: ending a scope, falling asleep, waking up, leaving a frame.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>
#include <testkit/rule.hpp>

#include <patina/lend.hpp>
#include <patina/pool.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/rt/cell.hpp>
#include <patina/rt/fiber_local.hpp>
#include <patina/rt/thread.hpp>
#include <patina/scope.hpp>

#include <stdexcept>
#include <utility>

using namespace testkit;
using patina::call;
using patina::join;
using patina::lend;
using patina::Lent;
using patina::Pool;
using patina::Scope;

// Nobody sees all orders of three threads; what is wrong shows early.
static const explore::Options three_threads{.steps_total_max = 1'000'000};

// Its words notice who touches them out of turn.
struct Page {
  mutable patina::rt::cell<int> words{0};
  PATINA_UNSAFE_SYNC(Page, true);
};

static int write_page(Lent<Page> page) {
  page->words.set(300);
  return 300;
}
static int seven() { return 7; }
static void throw_at_once() { throw std::runtime_error("left"); }

// Writes the page when it is destroyed.
struct Pen {
  explicit Pen(const Page& its_page) : page(&its_page) {}
  Pen(Pen&& other) noexcept : page(std::exchange(other.page, nullptr)) {}
  ~Pen() {
    if (page != nullptr) page->words.set(300);
  }
  const Page* page;
  PATINA_UNSAFE_SEND(Pen, true);
};

TEST_CASE("2d.01 Writes by a thread of a scope can be read after the scope", "[2d.01]") {
  step("let a thread write a page, and read it when the scope is over");
  explore::explore([] {
    const Page page;
    patina::scope([&](Scope& s) { s.spawn(write_page, lend(page)); });
    check(page.words.get() == 300, "the page has 300 words after the scope");
  });
  step("give a thread an argument whose destructor writes the page: that is over too");
  explore::explore([] {
    const Page page;
    patina::scope([&](Scope& s) { s.spawn([](const Pen&) {}, Pen(page)); });
    check(page.words.get() == 300, "a thread's arguments are destroyed before the scope ends");
  });
}

// Spawns the writer into the scope it runs in, and ends, maybe before the writer has begun.
static void write_by_another(Lent<Scope> outer, Lent<Page> page) { outer->spawn(write_page, page); }

TEST_CASE("2d.02 Threads that were spawned by a scope's threads have also ended with the scope",
          "[2d.02]") {
  step("let a thread spawn the one that writes a page, and read the page after the scope");
  explore::explore(three_threads, [] {
    const Page page;
    patina::scope([&](Scope& s) { s.spawn(write_by_another, lend(s), lend(page)); });
    check(page.words.get() == 300, "the page has 300 words after the scope");
  });
}

TEST_CASE("2d.23 A job that comes while the worker falls asleep is run", "[2d.23]") {
  step("give a job to the only worker, which may be falling asleep at that moment");
  explore::explore([] {
    Pool pool(1);
    check(pool.install(seven) == 7, "install gives back what the job returned");
  });
}

TEST_CASE("2d.24 A job that was spawned just before the pool ends is run as well", "[2d.24]") {
  step("spawn a job, and end the pool at once");
  explore::explore([] {
    const Page page;
    {
      Pool pool(1);
      pool.spawn(write_page, lend(page));
    }
    check(page.words.get() == 300, "the job has run when the pool is gone");
  });
}

static int write_beside(Lent<Page> page) { return join(seven, call(write_page, page)).second; }

TEST_CASE("2d.25 A thread that waits for a thief wakes when the thief is done", "[2d.25]") {
  step("join a number and a page, with a second worker that may steal the page");
  explore::explore(three_threads, [] {
    const Page page;
    Pool pool(2);
    check(pool.install(call(write_beside, lend(page))) == 300, "join gives back what g returned");
    check(page.words.get() == 300, "g has ended when join returns");
  });
}

struct Door {
  mutable patina::rt::atomic<bool> is_open{false};
  PATINA_UNSAFE_SYNC(Door, true);
};

static void wait_at(Lent<Door> door) {
  while (!door->is_open) patina::rt::this_thread::yield();
}

static void open_door(Lent<Door> door) { door->is_open = true; }

// Only the worker that has left f is free to steal the job that opens `second`.
static void wait_for_a_thief(Lent<Door> first, Lent<Door> second) {
  open_door(first);
  join(call(wait_at, second), call(open_door, second));
}

static void throw_behind(Lent<Door> door) {
  wait_at(door);
  throw_at_once();
}

// "A worker that waits does other jobs", also while it holds the exception of f.
static void throw_while_g_needs_help(Lent<Door> first, Lent<Door> second) {
  try {
    join(call(throw_behind, first), call(wait_for_a_thief, first, second));
  } catch (const std::runtime_error&) {
    check(second->is_open, "g has ended when join passes the exception on");
  }
}

static void throw_beside(Lent<Page> page) { join(throw_at_once, call(write_page, page)); }

TEST_CASE("2d.26 join passes an exception on only when no thread refers to the caller's variables",
          "[2d.26]") {
  step("throw in f at any moment of g, and look at the page where the exception arrives");
  const auto throw_and_look = [] {
    const Page page;
    Pool pool(2);
    try {
      pool.install(call(throw_beside, lend(page)));
      check(false, "join passes on what f throws");
    } catch (const std::runtime_error&) {
      check(page.words.get() == 300, "g has ended when join passes the exception on");
    }
  };
  if (explore::explore(three_threads, throw_and_look).has_failed()) return;
  step_about("pool.no-lost-wakeup", "throw in f, while the stolen g waits for a job of its own");
  explore::explore({.steps_total_max = 100'000}, [] {
    const Door first;
    const Door second;
    Pool pool(2);
    pool.install(call(throw_while_g_needs_help, lend(first), lend(second)));
  });
}

TEST_CASE("2d.37 A thief that loses the race for a queue tries again before it sleeps", "[2d.37]") {
  step("spawn a job that waits at a door, and install the job that opens it");
  explore::explore({.steps_total_max = 300'000}, [] {
    const Door door;
    Pool pool(2);
    pool.spawn(wait_at, lend(door));
    pool.install(call(open_door, lend(door)));
  });
}

struct Count {
  mutable patina::rt::atomic<int> threads{0};
  PATINA_UNSAFE_SYNC(Count, true);
};

static void three_meet(Lent<Count> here) {
  ++here->threads;
  while (here->threads < 3) patina::rt::this_thread::yield();
}

static void spawn_two_and_meet(Lent<Count> here) {
  for (int i = 0; i < 2; ++i) Pool::current().spawn(three_meet, here);
  three_meet(here);
}

TEST_CASE("2d.31 Every idle worker can take a job from a busy one, whichever worker that is",
          "[2d.31]") {
  step("on one of three workers, spawn two jobs, and wait there until both have begun");
  explore::explore({.steps_total_max = 100'000}, [] {
    const Count here;
    Pool pool(3);
    pool.install(call(spawn_two_and_meet, lend(here)));
  });
}

// Opens the door only when its whole thread ends.
static void throw_and_open(Lent<Door> door) {
  struct AtExit {
    const Door* opened = nullptr;
    ~AtExit() { opened->is_open = true; }
  };
  patina::rt::fiber_local<AtExit, AtExit>::get().opened = &*door;
  throw 7;
}

TEST_CASE("2d.34 If a thread throws before the body does, the caller gets the thread's exception",
          "[2d.34]") {
  step("let a thread throw an int and end, and only then throw in the body");
  explore::explore([] {
    const Door door;
    try {
      patina::scope([&](Scope& s) {
        s.spawn(throw_and_open, lend(door));
        wait_at(lend(door));
        throw std::runtime_error("second");
      });
    } catch (int) {
      return;
    } catch (const std::runtime_error&) {
    }
    check(false, "scope passes on the thread's exception, which came first");
  });
  for (const bool older_throws_first : {true, false}) {
    step(older_throws_first ? "let two threads throw, in the order in which they were spawned"
                            : "let two threads throw, the one that was spawned later first");
    explore::explore({.plan = explore::Plan::random, .executions_max = 50}, [&] {
      const Door door;
      try {
        patina::scope([&](Scope& s) {
          s.spawn(older_throws_first ? throw_and_open : throw_behind, lend(door));
          s.spawn(older_throws_first ? throw_behind : throw_and_open, lend(door));
        });
      } catch (int) {
        return;
      } catch (const std::runtime_error&) {
      }
      check(false, "scope passes on the exception that was thrown first");
    });
  }
}
