// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2b under the explorer: threads lock in every way, wait, notify, throw, and clear the poison.
#include <testkit/catch.hpp>
#include <testkit/drawn_programs.hpp>

#include <patina/condvar.hpp>
#include <patina/mutex.hpp>

#include <optional>

using namespace testkit;
namespace rt = patina::rt;

using Guard = patina::MutexGuard<int>;
struct Thrown {};

// A Mutex that protects a number of tickets, and the model of it. Only the thread that holds the
// lock changes the model.
struct Counter {
  patina::Mutex<int> tickets{0};
  patina::Condvar changed;
  int tickets_expected = 0;
  int waiting = 0;
  bool is_held = false;
  bool is_poisoned = false;
  std::size_t throwers = 0;

  Kinds kinds() const { return {{"not poisoned", !is_poisoned}, {"poisoned", is_poisoned}}; }

  void enter(int found) {
    check(!is_held, "lock.exclusive", "at most one thread holds the lock");
    is_held = true;
    check(found == tickets_expected, "lock.exclusive", "a holder sees what the last one wrote");
    check_poison(tickets.is_poisoned());
  }
  // The contract: "If an exception ends a holder's work ... every later holder learns it." And: "An
  // exception that was thrown before the lock was taken does not count."
  void check_poison(bool is_reported) const {
    check(is_reported || !is_poisoned, "lock.poison", "every later holder learns of the poison");
    check(!is_reported || is_poisoned, "lock.poison-own-exception",
          "only an exception under the lock poisons, and only until clear_poison");
  }
};

// The last argument lists the pairs of call and state that the test never produces. `with` would
// assert on a poisoned value. The other listed calls need the caller to hold the lock.
static const Reach reach("2b",
                         {"lock", "try_lock", "with", "move the guard", "wait", "wait_while",
                          "wait_until", "notify_one", "notify_all", "clear_poison", "throw",
                          "unlock"},
                         {{"with", "poisoned"},
                          {"move the guard", "held by another thread"},
                          {"wait", "held by another thread"},
                          {"wait_while", "held by another thread"},
                          {"wait_until", "held by another thread"},
                          {"throw", "held by another thread"},
                          {"unlock", "held by another thread"}});

// Makes the random calls of one thread. In each visit, it locks, does something, and unlocks.
class Visitor {
 public:
  Visitor(Counter& counter, Dice dice, std::size_t visits)
      : counter_(counter), dice_(dice), visits_(visits), may_throw_(dice_.one_in(2)) {
    counter_.throwers += may_throw_ ? 1 : 0;
  }

  void run() {
    for (std::size_t i = 0; i < visits_; ++i) dice_.one_in(5) ? visit_in_destructor() : visit();
  }

  Kinds kinds() const {
    return {{"not poisoned", !counter_.is_poisoned},
            {"poisoned", counter_.is_poisoned},
            {"held by another thread", counter_.is_held && !is_holder_},
            {"a thread waits on the Condvar", counter_.waiting > 0},
            {"an earlier exception is in flight", is_unwinding_}};
  }

 private:
  void begin(std::string_view operation) const { begin_operation(reach, operation, *this); }

  void visit_in_destructor() {
    struct VisitsAtItsEnd {
      Visitor& visitor;
      ~VisitsAtItsEnd() { visitor.visit(); }
    };
    step("throw without the lock, and go on in a destructor");
    is_unwinding_ = true;
    try {
      const VisitsAtItsEnd visits{*this};
      throw Thrown{};
    } catch (const Thrown&) {
      is_unwinding_ = false;
    }
  }

  void visit() {
    added_ = 0;
    try {
      const bool is_safe = counter_.throwers == (may_throw_ ? 1 : 0) && !counter_.is_poisoned;
      is_safe&& dice_.one_in(3) ? use_with() : use_guard();
    } catch (const Thrown&) {
      step("catch the exception");
    }
    notify();
    if (counter_.throwers == 0 && dice_.one_in(4)) clear_poison();
  }

  void use_with() {
    begin("with");
    counter_.tickets.with([this](int& tickets) {
      enter(tickets);
      add_tickets(tickets);
      leave();
    });
  }

  void use_guard() {
    std::optional<Guard> guard;
    if (dice_.one_in(2)) try_lock(guard);
    if (!guard) lock(guard);
    enter(**guard);
    if (dice_.one_in(4)) {
      begin("move the guard");
      Guard moved = std::move(*guard);
      *guard = std::move(moved);
    }
    if (dice_.one_in(3)) take_ticket(*guard);
    if (dice_.one_in(4)) clear_poison();
    add_tickets(**guard);
    leave();
  }

  void lock(std::optional<Guard>& guard) {
    begin("lock");
    auto result = counter_.tickets.lock();
    counter_.check_poison(!result.has_value());
    guard.emplace(result ? std::move(*result) : std::move(result).error().into_guard());
  }

  void try_lock(std::optional<Guard>& guard) {
    begin("try_lock");
    auto result = counter_.tickets.try_lock();
    if (!result && result.error().is_would_block()) return;
    counter_.check_poison(!result.has_value());
    guard.emplace(result ? std::move(*result) : std::move(result).error().into_guard());
  }

  // The contract: "After each of the three, the guard holds the lock again, even if the time ran
  // out."
  void take_ticket(Guard& guard) {
    const std::size_t way = dice_.next() % 3;
    begin(way == 0 ? "wait" : way == 1 ? "wait_while" : "wait_until");
    const auto has_none = [this](int tickets) {
      if (!is_holder_) enter(tickets);
      if (tickets == 0) is_holder_ = counter_.is_held = false;
      return tickets == 0;
    };
    ++counter_.waiting;
    while (way == 0 && has_none(*guard)) counter_.changed.wait(guard);
    if (way == 1) counter_.changed.wait_while(guard, has_none);
    const auto deadline = rt::clock::now() + std::chrono::seconds(1);
    for (bool is_over = way != 2; !is_over && has_none(*guard);)
      is_over = counter_.changed.wait_until(guard, deadline);
    --counter_.waiting;
    if (!is_holder_) enter(*guard);
    check(way == 2 || *guard > 0, "lock.wait-is-a-loop", "the wait ends with a ticket");
    if (*guard > 0) counter_.tickets_expected = --*guard;
  }

  void add_tickets(int& tickets) {
    if (dice_.one_in(2)) return;
    added_ = dice_.one_in(2) ? 1 : 2;
    counter_.tickets_expected = tickets += added_;
    if (dice_.one_in(2)) notify();
  }

  void notify() {
    const int added = std::exchange(added_, 0);
    if (added == 0) return;
    begin(added == 1 ? "notify_one" : "notify_all");
    added == 1 ? counter_.changed.notify_one() : counter_.changed.notify_all();
  }

  // A caller without the lock must be sure that no thread throws, or the model may miss a poison.
  void clear_poison() {
    begin("clear_poison");
    counter_.tickets.clear_poison();
    counter_.is_poisoned = false;
  }

  void enter(int found) {
    counter_.enter(found);
    is_holder_ = true;
  }

  // The guard's destructor runs next. The yield lets other threads run while the lock is held.
  void leave() {
    rt::this_thread::yield();
    const bool throws = may_throw_ && dice_.one_in(2);
    begin(throws ? "throw" : "unlock");
    is_holder_ = counter_.is_held = false;
    if (!throws) return;
    counter_.is_poisoned = true;
    throw Thrown{};
  }

  Counter& counter_;
  Dice dice_;
  std::size_t visits_;
  bool may_throw_;
  bool is_holder_ = false;
  bool is_unwinding_ = false;
  int added_ = 0;  // new tickets about which the waiting threads were not notified yet
};

static const Reach reach_alone("2b alone", {"get_mut", "into_inner"});

// The contract: "The value, poisoned or not, without a lock. For the only user of the Mutex".
static void use_alone(Counter& counter) {
  const auto count = [&](std::string_view operation) {
    const OutsideArena outside;
    reach_alone.count(operation, counter);
  };
  step("all threads have ended; use the value without the lock");
  count("get_mut");
  counter.enter(counter.tickets.get_mut());
  count("into_inner");
  check(std::move(counter.tickets).into_inner() == counter.tickets_expected, "lock.exclusive",
        "into_inner gives what the last holder wrote");
}

static void visit_counter(Dice dice, std::size_t visits) {
  Counter counter;
  std::vector<Visitor> visitors;
  for (int left = dice.one_in(2) ? 3 : 2; left > 0; --left)
    visitors.emplace_back(counter, Dice(dice.next()), visits);
  std::vector<rt::thread> threads;
  for (Visitor& visitor : visitors) threads.emplace_back([&visitor] { visitor.run(); });
  explore::await_sleep_of_others();
  check(counter.waiting == 0 || counter.tickets_expected == 0, "lock.wait-is-one-step",
        "no thread sleeps on while there is a ticket for it");
  step("add tickets for all, and notify_all");
  {
    auto result = counter.tickets.lock();
    Guard guard = result ? std::move(*result) : std::move(result).error().into_guard();
    counter.tickets_expected = *guard += 100;
  }
  counter.changed.notify_all();
  for (rt::thread& thread : threads) thread.join();
  use_alone(counter);
}

// The contract: "every later holder learns it": `with` reports the poison by asserting, which ends
// the execution.
static void poison_while_with_waits() {
  const patina::Mutex<int> pieces(0);
  std::optional<rt::thread> other;
  try {
    const auto guard = pieces.lock().value();
    other.emplace([&] { pieces.with([](int&) { broke_rule("with uses a poisoned value"); }); });
    explore::await_sleep_of_others();
    throw Thrown{};
  } catch (const Thrown&) {
    other->join();
  }
}

TEST_CASE("2b.24 A thread that waits for the lock learns that an exception ended the holder's work",
          "[2b.24]") {
  step("throw while holding the lock, and lock in the other thread");
  const auto throw_and_lock = [] {
    const patina::Mutex<int> pieces(0);
    rt::thread other([&] {
      const auto answer = pieces.lock();
      if (answer.has_value()) {
        check(**answer == 0, "an unpoisoned value is whole");
      } else {
        check(pieces.is_poisoned(), "a lock is refused only if the value is poisoned");
      }
    });
    try {
      auto guard = pieces.lock().value();
      *guard = -1;
      throw Thrown{};
    } catch (const Thrown&) {
    }
    other.join();
    check(pieces.is_poisoned(), "a holder that leaves by an exception poisons the value");
  };
  if (explore::explore(throw_and_lock).has_failed()) return;
  step("throw while holding the lock, for which with() waits in the other thread");
  const explore::Result quiet = explore::explore({.is_quiet = true}, poison_while_with_waits);
  const bool has_asserted = quiet.has_failed() && quiet.failure.kind == explore::Kind::assertion;
  if (!has_asserted && explore::explore(poison_while_with_waits).has_failed()) return;
  step("lock, wait, notify and throw at random, in several threads");
  explore_programs({.count = 240, .length_max = 3}, visit_counter);
}
