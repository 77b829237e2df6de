// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2j under the explorer: finds memory orderings that are too weak, in cases where the bug shows
// only with a call of repin() or with a third thread.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/deferred.hpp>
#include <patina/epoch.hpp>
#include <patina/queue.hpp>
#include <patina/rt/cell.hpp>
#include <patina/rt/thread.hpp>

#include <vector>

using namespace testkit;
using patina::rt::thread;

static const explore::Options some_orders{.executions_max = 4000};

// A value that is retired through the collector. The deferred write to it simulates a destructor,
// so the write must happen after every read under a guard that was pinned before the defer().
struct Retired {
  patina::rt::cell<int> value{1};
  patina::Collector collector;

  void retire() {
    auto guard = collector.pin();
    guard.defer([this] { value.set(0); });
    guard.flush();
  }
  void flush() { collector.pin().flush(); }
  void read() const { check(value.get() == 1, "the deferred call waits for this guard"); }
};

TEST_CASE("2j.18 Reads under a guard happen before a deferred call, whoever makes it", "[2j.18]") {
  step("read a retired value and repin, while another thread flushes");
  explore::explore(some_orders, [] {
    Retired retired;
    auto guard = retired.collector.pin();
    retired.retire();
    thread other([&] { retired.flush(); });
    retired.read();
    guard.repin();
    other.join();
  });
  step("read a retired value and drop the guard, while two threads flush");
  explore::explore(some_orders, [] {
    Retired retired;
    thread one, two;
    {
      auto guard = retired.collector.pin();
      retired.retire();
      one = thread([&] { retired.flush(); });
      two = thread([&] { retired.flush(); });
      retired.read();
    }
    one.join();
    two.join();
  });
  step("move the epoch on, retire a value and read it, all during another thread's flush");
  explore::explore({.plan = explore::Plan::pct, .executions_max = 3000}, [] {
    Retired retired;
    auto guard = retired.collector.pin();
    guard.flush();
    thread other([&] { retired.flush(); });
    guard.repin();
    guard.flush();
    retired.retire();
    other.join();
    retired.read();
  });
}

// A replacement for the collector. It runs the deferred calls only in its destructor, and adds no
// memory ordering that could hide a bug in the queue. It needs no lock, because the explorer runs
// one thread at a time.
struct LateEpochs {
  struct Guard {
    template <class F>
    void defer(F f) {
      epochs.calls.emplace_back(f);
    }
    void flush() {}
    void repin() {}
    ~Guard() {}  // avoids the compiler's warning about an unused guard

    LateEpochs& epochs;
  };
  Guard pin() { return {*this}; }
  ~LateEpochs() {
    for (patina::Deferred& deferred : calls) deferred();
  }

  std::vector<patina::Deferred> calls;
};

TEST_CASE("2j.19 A thread that finds a new head or tail sees this node complete", "[2j.19]") {
  step("push and pop twice in one thread; ask is_empty and pop in the other");
  explore::explore(some_orders, [] {
    patina::LinkedQueue<int, LateEpochs> queue;
    thread other([&] {
      for (int i = 0; i < 2; ++i) {
        queue.push(7);
        static_cast<void>(queue.pop());
      }
    });
    static_cast<void>(queue.is_empty());
    check(queue.pop().value_or(7) == 7, "a pop gives a value that was pushed");
    other.join();
  });
  step("push in three threads, so that one finds a tail that another has moved for the third");
  explore::explore({.plan = explore::Plan::random, .executions_max = 2000}, [] {
    patina::LinkedQueue<int, LateEpochs> queue;
    thread one([&] { queue.push(1); }), two([&] { queue.push(2); });
    queue.push(3);
    one.join();
    two.join();
  });
  step("push in two threads, and pop in a third, which may move the tail too");
  explore::explore({.plan = explore::Plan::pct, .executions_max = 2000}, [] {
    patina::LinkedQueue<int, LateEpochs> queue;
    thread one([&] { queue.push(1); }), two([&] { queue.push(2); });
    static_cast<void>(queue.pop());
    one.join();
    two.join();
  });
}
