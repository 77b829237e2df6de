// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2d: workers, and what they are given.
#include <testkit/catch.hpp>

#include <patina/lend.hpp>
#include <patina/pool.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/rt/thread.hpp>

#include <chrono>
#include <stdexcept>
#include <utility>

using namespace testkit;
using patina::call;
using patina::lend;
using patina::lend_mut;
using patina::Lent;
using patina::LentMut;
using patina::Pool;

struct Board {
  mutable patina::rt::atomic<int> runs{0};
  PATINA_UNSAFE_SYNC(Board, true);
};

struct Self {
  patina::rt::thread::id id = patina::rt::this_thread::get_id();
  PATINA_UNSAFE_SEND(Self, true);
};

TEST_CASE("2d.12 install calls f on a worker, and gives back what it returns or throws",
          "[2d.12]") {
  Pool pool(2);
  step("ask which thread it is, on a worker and on that worker again");
  const auto both = pool.install([] {
    const Self outer;
    return std::pair(outer, Pool::current().install([] { return Self(); }));
  });
  CHECK((both.first.id != Self().id));
  CHECK((both.first.id == both.second.id));
  step("throw on a worker");
  CHECK_THROWS_AS(pool.install([] { throw std::runtime_error("lost"); }), std::runtime_error);
}

static void come(Lent<Board> board) { ++board->runs; }
static void come_with_another(Lent<Board> board) {
  ++board->runs;
  Pool::current().spawn(come, board);
}

TEST_CASE("2d.13 Every spawned task has run once when the pool is gone", "[2d.13]") {
  const Board board;
  {
    Pool pool(3);
    step("spawn 500 jobs from outside, of which every fifth spawns another one");
    for (int i = 0; i < 500; ++i) pool.spawn(i % 5 == 0 ? come_with_another : come, lend(board));
  }
  CHECK(board.runs == 600);
}

TEST_CASE("2d.14 A worker that fell asleep wakes for the next job", "[2d.14]") {
  Pool pool(2);
  const Board board;
  step("wait until the workers have fallen asleep, and give them a job, 100 times");
  for (int i = 0; i < 100; ++i) {
    patina::rt::this_thread::sleep_for(std::chrono::microseconds(500));
    pool.install(call(come, lend(board)));
  }
  step("and 3000 times while they are about to");
  for (int i = 0; i < 3000; ++i) {
    pool.install(call(come, lend(board)));
  }
  CHECK(board.runs == 3100);
}

TEST_CASE("2d.15 A pool without workers asserts, and so does a spawned job that throws",
          "[2d.15]") {
  step("make a pool without workers");
  CHECK(death_of([] { Pool pool(0); }).asserted());
  step("throw in a spawned job, for which nobody waits");
  CHECK(death_of([] {
          Pool pool(1);
          pool.spawn([] { throw std::runtime_error("lost"); });
        }).asserted());
}

struct Other {
  Pool* pool;
  PATINA_UNSAFE_SEND(Other, true);
};

static std::size_t size_of_my_pool() { return Pool::current().size(); }

TEST_CASE("2d.29 A worker of one pool that gives a job to another pool does not run it itself",
          "[2d.29]") {
  const Board board;
  {
    Pool two(2);
    Pool one(1);
    step("install into a pool of two, from the worker of a pool of one");
    const auto install = [](Other other) { return other.pool->install(size_of_my_pool); };
    CHECK(one.install(call(install, Other{&two})) == 2);
    step("spawn into it from there");
    const auto spawn = [](Other other, Lent<Board> b) {
      other.pool->spawn([](Lent<Board> own) { own->runs = static_cast<int>(size_of_my_pool()); },
                        b);
    };
    one.install(call(spawn, Other{&two}, lend(board)));
  }
  const int size_seen_by_the_job = board.runs;
  CHECK(size_seen_by_the_job == 2);
}

static bool is_in_shared_pool() { return &Pool::current() == &Pool::shared(); }

TEST_CASE("2d.30 join runs in the pool of its caller, and outside of any pool in the shared one",
          "[2d.30]") {
  Pool pool(1);
  step("join on the worker of a pool");
  const auto inside =
      pool.install([] { return patina::join(is_in_shared_pool, is_in_shared_pool); });
  CHECK_FALSE(inside.first);
  CHECK_FALSE(inside.second);
  step("join on a thread that is no worker, and ask which thread runs g");
  const auto outside = patina::join([] { return 7; }, [] { return Self(); });
  CHECK(outside.first == 7);
  check(outside.second.id != Self().id, "a worker of the shared pool runs g");
}

TEST_CASE("2d.32 A job that the left side of a join spawns runs once, and so does the right side",
          "[2d.32]") {
  const Board spawned, right;
  {
    Pool pool(1);
    step("with one worker, spawn a job in f: it lies above g in the queue");
    const auto both = [](Lent<Board> s, Lent<Board> r) {
      patina::join(call([](Lent<Board> b) { Pool::current().spawn(come, b); }, s), call(come, r));
    };
    pool.install(call(both, lend(spawned), lend(right)));
  }
  CHECK(spawned.runs.load() == 1);
  CHECK(right.runs.load() == 1);
}
