// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2b under the explorer: the lock itself.
#include <testkit/catch.hpp>
#include <testkit/drawn_programs.hpp>
#include <testkit/explore.hpp>

#include <patina/raw_mutex.hpp>
#include <patina/rt/cell.hpp>
#include <patina/rt/thread.hpp>
#include <patina/rt/thread_safety.hpp>

#include <memory>
#include <vector>

using namespace testkit;
using patina::RawMutex;
using patina::rt::thread;

// A number, and the lock that guards it by convention only.
struct Count {
  RawMutex lock;
  patina::rt::cell<int> number{0};

  void add() {
    lock.lock();
    number.set(number.get() + 1);
    lock.unlock();
  }
};

TEST_CASE("2b.01 Two threads that lock are never inside at the same time", "[2b.01]") {
  step("let two threads add 1 under the lock, in every order");
  explore::explore([] {
    Count count;
    thread other([&] { count.add(); });
    count.add();
    other.join();
    testkit::check(count.number.get() == 2, "no addition is lost");
    testkit::check(!count.lock.is_locked(), "the lock is free at the end");
  });
}

TEST_CASE(
    "2b.02 Every thread that sleeps because the lock is taken is woken, also with three threads",
    "[2b.02]") {
  step("let three threads add 1 under the lock");
  explore::explore([] {
    Count count;
    thread second([&] { count.add(); });
    thread third([&] { count.add(); });
    count.add();
    second.join();
    third.join();
    testkit::check(count.number.get() == 3, "no addition is lost");
  });
}

TEST_CASE("2b.18 Once a lock is free, the unlock that freed it no longer touches the lock",
          "[2b.18]") {
  step("let two threads lock; whoever is the last to unlock frees the lock");
  explore::explore([] {
    auto* const count = new Count;
    const auto leave = [count] {
      count->lock.lock();
      count->number.set(count->number.get() + 1);
      const bool is_last = count->number.get() == 2;
      count->lock.unlock();
      if (is_last) delete count;
    };
    thread other(leave);
    leave();
    other.join();
  });
}

TEST_CASE("2b.19 try_lock gets a free lock, and then sees everything that the last holder wrote",
          "[2b.19]") {
  step("try to lock in one thread while the other is inside");
  explore::explore([]() PATINA_UNCHECKED_LOCKING {
    Count count;
    thread other([&] { count.add(); });
    if (count.lock.try_lock()) {
      const int seen = count.number.get();
      testkit::check(seen == 0 || seen == 1, "the number is one that a holder has left behind");
      count.lock.unlock();
    }
    other.join();
    testkit::check(count.lock.try_lock(), "try_lock gets a lock that no thread holds");
    count.lock.unlock();
  });
}

// What the threads of a drawn program share. `users` counts those between the start of a lock() or
// try_lock() and the end of their unlock(), and `arrivals` all that ever began such a call.
struct SharedLock {
  Count count;
  int additions = 0;
  int users = 0;
  int arrivals = 0;
  bool is_held = false;
};

// The lock is not recursive, and only its holder unlocks.
static const Reach reach("2b RawMutex", {"lock", "try_lock", "unlock", "is_locked"},
                         {{"lock", "held by this thread"},
                          {"try_lock", "held by this thread"},
                          {"unlock", "free"},
                          {"unlock", "held by another thread"}});

class LockUser {
 public:
  LockUser(SharedLock& shared, Dice dice, std::size_t calls)
      : shared_(shared), dice_(dice), calls_(calls) {}

  void run() {
    for (std::size_t i = 0; i < calls_; ++i) dice_.one_in(4) ? look() : visit();
  }

  Kinds kinds() const {
    return {{"free", shared_.users == 0},
            {"held by this thread", is_holder_},
            {"held by another thread", shared_.is_held && !is_holder_},
            {"held, and wanted by another thread", shared_.is_held && shared_.users > 1}};
  }

 private:
  void begin(std::string_view operation) const { begin_operation(reach, operation, *this); }

  // "did a thread hold it a moment ago?" Only the holder can be sure of the answer.
  void look() const {
    begin("is_locked");
    const bool is_locked = shared_.count.lock.is_locked();
    check(is_locked || !is_holder_, "is_locked is true for the thread that holds the lock");
    check(!is_locked || shared_.arrivals > 0, "is_locked is false if nobody has ever locked");
  }

  void visit() PATINA_UNCHECKED_LOCKING {
    const bool only_tries = dice_.one_in(3);
    begin(only_tries ? "try_lock" : "lock");
    ++shared_.users;
    ++shared_.arrivals;
    if (!only_tries) shared_.count.lock.lock();
    if (!only_tries || shared_.count.lock.try_lock()) {
      add();
      shared_.count.lock.unlock();
    }
    --shared_.users;
  }

  void add() {
    check(!shared_.is_held, "lock.exclusive", "at most one thread holds the lock");
    is_holder_ = shared_.is_held = true;
    check(shared_.count.number.get() == shared_.additions, "lock.exclusive",
          "a holder sees what the last one wrote");
    shared_.count.number.set(++shared_.additions);
    patina::rt::this_thread::yield();
    if (dice_.one_in(2)) look();
    begin("unlock");
    is_holder_ = shared_.is_held = false;
  }

  SharedLock& shared_;
  Dice dice_;
  std::size_t calls_;
  bool is_holder_ = false;
};

static void use_lock(Dice dice, std::size_t calls) {
  SharedLock shared;
  std::vector<LockUser> users;
  for (int left = dice.one_in(2) ? 3 : 2; left > 0; --left)
    users.emplace_back(shared, Dice(dice.next()), calls);
  run_together(users);
  check(!shared.count.lock.is_locked(), "the lock is free at the end");
}

TEST_CASE(
    "2b.30 is_locked and a failed try_lock tell the truth and change nothing, even if a thread "
    "sleeps",
    "[2b.30]") {
  step("hold the lock while another thread waits for it, look at it, try it, and unlock");
  const auto hold_and_look = []() PATINA_UNCHECKED_LOCKING {
    Count count;
    count.lock.lock();
    thread other([&] { count.add(); });
    testkit::check(count.lock.is_locked(), "is_locked is true while a thread holds the lock");
    const bool got_it = count.lock.try_lock();
    testkit::check(!got_it, "try_lock fails while a thread holds the lock");
    if (got_it) count.lock.unlock();
    count.lock.unlock();
    other.join();
  };
  if (explore::explore(hold_and_look).has_failed()) return;
  step("lock, try, look and unlock at random, in several threads");
  explore_programs({.count = 90, .length_max = 3}, use_lock);
}
