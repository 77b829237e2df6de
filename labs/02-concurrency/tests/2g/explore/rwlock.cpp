// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2g under the explorer: readers, writers, and those that give up.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>
#include <testkit/rule.hpp>

#include <patina/rt/atomic.hpp>
#include <patina/rt/cell.hpp>
#include <patina/rt/clock.hpp>
#include <patina/rt/thread.hpp>
#include <patina/rwlock.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <utility>

using namespace testkit;
using patina::RwLock;
using patina::rt::thread;
using namespace std::chrono_literals;

// Nobody sees all orders of three threads; what is wrong shows early.
static const explore::Options three_threads{.steps_total_max = 300'000};

// Two numbers that are the same whenever nobody writes.
struct Page {
  patina::rt::cell<int> words{0};
  patina::rt::cell<int> copy{0};

  void write() {
    words.set(words.get() + 1);
    copy.set(words.get());
  }
  bool is_whole() const { return words.get() == copy.get(); }
};

TEST_CASE("2g.01 A reader sees what the last writer wrote, and never a half-finished change",
          "[2g.01]") {
  step("write a page in one thread, and read it in the other");
  explore::explore([] {
    const RwLock<Page> page(std::in_place);
    thread writer([&] { page.write()->write(); });
    check(page.read()->is_whole(), "the page is that of a moment when nobody wrote");
    writer.join();
    check(page.read()->words.get() == 1, "it is written in the end");
  });
  for (const std::string call : {"try_read", "try_read_for", "try_write", "try_write_for"}) {
    step("write and then read in one thread, and call " + call + " in the other");
    explore::explore({.plan = explore::Plan::pct, .executions_max = 300}, [&] {
      const RwLock<Page> page(std::in_place);
      thread other([&] {
        page.write()->write();
        check(page.read()->is_whole(), "a reader sees no half page");
      });
      if (call.starts_with("try_read")) {
        const auto guard = call == "try_read" ? page.try_read() : page.try_read_for(1s);
        check(!guard || (*guard)->is_whole(), "a reader sees no half page");
      } else if (auto guard = call == "try_write" ? page.try_write() : page.try_write_for(1s)) {
        (*guard)->write();
      }
      other.join();
    });
  }
  step("write and downgrade in one thread, and read in the other");
  explore::explore({.executions_max = 500}, [] {
    const RwLock<Page> page(std::in_place);
    auto writing = page.write();
    thread reader([&] { check(page.read()->words.get() == 1, "the reader sees the write"); });
    writing->write();
    const auto reading = std::move(writing).downgrade();
    reader.join();
  });
}

TEST_CASE("2g.02 Two readers can hold the lock at the same time", "[2g.02]") {
  step("let two readers wait for each other inside");
  explore::explore([] {
    const RwLock<int> lock(7);
    patina::rt::atomic<int> inside{0};
    const auto meet = [&] {
      const auto guard = lock.read();
      ++inside;
      while (inside < 2) patina::rt::this_thread::yield();
    };
    thread other(meet);
    meet();
    other.join();
  });
}

TEST_CASE("2g.03 Every waiting thread gets the lock: two readers and a writer, each in its turn",
          "[2g.03]") {
  step("read in two threads, and write in a third");
  explore::explore(three_threads, [] {
    const RwLock<Page> page(std::in_place);
    const auto look = [&] { check(page.read()->is_whole(), "a reader sees no half page"); };
    thread second([&] { page.write()->write(); });
    thread third(look);
    look();
    second.join();
    third.join();
    check(page.read()->words.get() == 1, "it is written in the end");
  });
  for (const bool downgrades : {false, true}) {
    step(std::string("let a reader and a writer sleep, and two more give up; then ") +
         (downgrades ? "downgrade and unlock" : "unlock"));
    explore::explore({.plan = explore::Plan::pct, .executions_max = 200}, [&] {
      const RwLock<Page> page(std::in_place);
      auto writing = std::optional(page.write());
      thread reader([&] { check(page.read()->is_whole(), "a reader sees no half page"); });
      thread writer([&] { page.write()->write(); });
      thread([&] { check(!page.try_read_for(1s), "a writer is inside"); }).join();
      thread([&] { check(!page.try_write_for(1s), "a writer is inside"); }).join();
      (*writing)->write();
      if (downgrades) static_cast<void>(std::move(*writing).downgrade());
      writing.reset();
      reader.join();
      writer.join();
      check(page.try_read().has_value(), "try_read succeeds when all have left");
      check(page.try_write().has_value(), "try_write succeeds when all have left");
    });
  }
}

TEST_CASE("2g.04 A writer that waits keeps new readers out", "[2g.04]") {
  step("hold a guard to read, and try for more until a writer waits");
  explore::explore([] {
    const RwLock<Page> page(std::in_place);
    auto first = std::optional(page.read());
    thread writer([&] { page.write()->write(); });
    while (page.try_read().has_value()) patina::rt::this_thread::yield();
    check((*first)->words.get() == 0, "the writer waits for those who are inside");
    first.reset();
    writer.join();
    check(page.try_read().has_value(), "when it has left, readers come in");
  });
}

TEST_CASE("2g.05 A writer that gives up waiting keeps no reader out", "[2g.05]") {
  step("let a writer wait for a second, and a reader for both, while a guard to read is held");
  explore::explore(three_threads, [] {
    const RwLock<Page> page(std::in_place);
    const auto first = page.read();
    thread writer([&] { check(!page.try_write_for(1s).has_value(), "it can't come in"); });
    thread reader([&] { check(page.read()->is_whole(), "it reads beside the other one"); });
    reader.join();
    writer.join();
    check(page.try_read().has_value(), "nobody is kept out by who has gone");
  });
}

TEST_CASE("2g.06 When a writer becomes a reader, no other writer comes in between", "[2g.06]") {
  step("write, go on reading, and let the other thread write as soon as it may");
  explore::explore([] {
    const RwLock<Page> page(std::in_place);
    thread other([&] { page.write()->write(); });
    {
      auto writing = page.write();
      writing->write();
      const int mine = writing->words.get();
      const auto reading = std::move(writing).downgrade();
      check(reading->words.get() == mine, "it is as the writer left it");
      check(!page.try_write().has_value(), "a reader is inside");
    }
    other.join();
    check(page.read()->words.get() == 2, "the other one has written too");
  });
}

TEST_CASE("2g.07 Once an unlock has let others in, it no longer touches the lock", "[2g.07]") {
  step("let two threads write; whoever is the last to leave frees the lock");
  explore::explore([] {
    auto* const page = new RwLock<Page>(std::in_place);
    const auto leave = [page] {
      bool is_last = false;
      {
        auto guard = page->write();
        guard->write();
        is_last = guard->words.get() == 2;
      }
      if (is_last) delete page;
    };
    thread other(leave);
    leave();
    other.join();
  });
}

TEST_CASE("2g.24 Once the last reader has let a writer in, it no longer touches the lock",
          "[2g.24]") {
  step("hold a guard to read, and drop it while a writer waits that will free the lock");
  explore::explore([] {
    auto* const lock = new RwLock<int>(7);
    auto reading = std::optional(lock->read());
    thread writer([lock] {
      { const auto writing = lock->write(); }
      delete lock;
    });
    reading.reset();
    writer.join();
  });
}

static const explore::Options a_few_orders{.steps_total_max = 60'000};

TEST_CASE("2g.21 A thread that waits with the longest duration waits, and gets the lock",
          "[2g.21]") {
  using patina::rt::clock;
  step("try to read and to write for the longest time that there is, while somebody writes");
  explore::explore(a_few_orders, [] {
    const RwLock<int> lock(7);
    auto writing = std::optional(lock.write());
    patina::rt::this_thread::sleep_for(1s);  // the virtual clock starts at 0
    // The explorer may let any timeout expire, but then the clock shows it.
    const auto tomorrow = clock::now() + 24h;
    thread reader([&] {
      const auto guard = lock.try_read_for(std::chrono::hours::max());
      check(guard.has_value() || clock::now() > tomorrow, "the reader does not give up early");
    });
    thread writer([&] {
      const auto guard = lock.try_write_for(clock::duration::max());
      check(guard.has_value() || clock::now() > tomorrow, "the writer does not give up early");
    });
    writing.reset();
    reader.join();
    writer.join();
  });
}

TEST_CASE("2g.25 A waiting writer keeps out readers that wait, with a deadline or without",
          "[2g.25]") {
  for (const bool has_deadline : {false, true}) {
    step(has_deadline ? "hold a guard to read until a writer waits, then call try_read_for"
                      : "hold a guard to read until a writer waits, then call read");
    explore::explore(a_few_orders, [&] {
      const RwLock<int> lock(7);
      patina::rt::atomic<bool> is_held{true};
      auto first = std::optional(lock.read());
      thread writer([&] { const auto writing = lock.write(); });
      while (lock.try_read().has_value()) patina::rt::this_thread::yield();
      thread reader([&] {
        const auto reading = has_deadline ? lock.try_read_for(1h) : std::optional(lock.read());
        check(!reading || !is_held, "the new reader does not pass the writer that waits");
      });
      patina::rt::this_thread::sleep_for(1s);
      is_held = false;
      first.reset();
      writer.join();
      reader.join();
    });
  }
}

TEST_CASE("2g.26 A downgrade, and a writer that gives up, let all sleeping readers in", "[2g.26]") {
  step("let two readers wait for a writer, which then downgrades");
  explore::explore(a_few_orders, [] {
    const RwLock<int> lock(7);
    const auto read = [&] { const auto reading = lock.read(); };
    auto writing = lock.write();
    thread one(read), two(read);
    patina::rt::this_thread::sleep_for(1s);
    const auto reading = std::move(writing).downgrade();
    one.join();
    two.join();
  });
  step_about("sync.gives-up", "let two readers wait behind a writer that gives up");
  explore::explore(a_few_orders, [] {
    const RwLock<int> lock(7);
    const auto read = [&] { const auto reading = lock.read(); };
    const auto first = lock.read();
    thread writer([&] { check(!lock.try_write_for(2s).has_value(), "a reader is inside"); });
    patina::rt::this_thread::sleep_for(1s);
    thread one(read), two(read);
    one.join();
    two.join();
    writer.join();
  });
}
