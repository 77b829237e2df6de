// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2g under the explorer: threads lock a RawRwLock, wait, time out and unlock, in a random order.
#include <testkit/catch.hpp>
#include <testkit/drawn_programs.hpp>
#include <testkit/explore/gate.hpp>
#include <testkit/explore/held_clock.hpp>

#include <patina/raw_rwlock.hpp>
#include <patina/rt/cell.hpp>

using namespace testkit;

namespace rwlock_visits {

using namespace std::chrono_literals;
namespace rt = patina::rt;

static const Reach reach("2g RawRwLock",
                         {"lock_read", "try_lock_read", "lock_read_until", "lock_write",
                          "try_lock_write", "lock_write_until", "unlock_read", "unlock_write",
                          "downgrade", "let a second pass"},
                         {{"unlock_read", "free"},
                          {"unlock_read", "a writer is inside"},
                          {"unlock_write", "free"},
                          {"unlock_write", "one reader is inside"},
                          {"unlock_write", "readers are inside"},
                          {"downgrade", "free"},
                          {"downgrade", "one reader is inside"},
                          {"downgrade", "readers are inside"}});

// One thread. It requests the lock once, and holds it until the test opens its gate.
struct Visit {
  enum class State { calling, inside, gone };

  std::string_view call;
  bool writes = false;
  rt::clock::time_point deadline = rt::clock::time_point::max();
  State state = State::calling;
  bool downgrades = false;
  Gate may_stop_writing{};
  Gate may_stop_reading{};
  rt::thread thread{};

  Gate& next_gate() { return writes ? may_stop_writing : may_stop_reading; }
};

enum class Mode {
  exact,     // sequentially consistent memory, so the lock's state decides each result
  weak,      // weak memory, where a try_lock may see an old state
  spinning,  // weak memory, and the test never waits until the other threads sleep
};

class Visits {
 public:
  explicit Visits(Mode mode) : is_exact_(mode == Mode::exact), may_spin_(mode == Mode::spinning) {
    if (!may_spin_) explore::hold_clock_at(0s);
  }

  Kinds kinds() const {
    const int readers = count(inside, false);
    return {{"free", readers + count(inside, true) == 0},
            {"one reader is inside", readers == 1},
            {"readers are inside", readers > 1},
            {"a writer is inside", count(inside, true) > 0},
            {"a reader waits", count(calling, false) > 0},
            {"one writer waits", count(calling, true) == 1},
            {"writers wait", count(calling, true) > 1},
            {"both sides wait", count(calling, false) > 0 && count(calling, true) > 0}};
  }

  void play(Dice& dice, std::size_t length) {
    // A new thread is a writer with a probability of `writers` in 4.
    const std::size_t writers = 1 + dice.next() % 3;
    for (std::size_t i = 0; i < length; ++i) {
      const std::uint64_t kind = dice.next() % 8;
      if (kind == 0)
        let_a_second_pass();
      else if (kind > 2 || !let_one_go(dice))
        start(dice, dice.next() % 4 < writers);
      if (!dice.one_in(3)) settle();
    }
    for (settle(); let_one_go(dice);) settle();
    if (may_spin_) let_all_go();
    for (Visit& visit : visits_) visit.thread.join();
    step("all have left: try to read, and then to write");
    check(lock_.try_lock_read(), "sync.gives-up", "threads that have left keep no reader out");
    lock_.unlock_read();
    check(lock_.try_lock_write(), "sync.gives-up", "threads that have left keep no writer out");
    lock_.unlock_write();
  }

 private:
  using enum Visit::State;

  int count(Visit::State state, bool writes) const {
    int found = 0;
    for (const Visit& visit : visits_) found += visit.state == state && visit.writes == writes;
    return found;
  }

  void start(Dice& dice, bool writes) {
    static constexpr std::string_view calls[2][3] = {
        {"lock_read", "lock_read_until", "try_lock_read"},
        {"lock_write", "lock_write_until", "try_lock_write"}};
    const std::string_view call = calls[writes][dice.next() % 5 / 2];
    std::string text = numbered("thread ", visits_.size() + 1).append(": ").append(call);
    auto deadline = rt::clock::time_point::max();
    if (call.ends_with("_until")) {
      const std::uint64_t seconds = dice.next() % 3;
      deadline = rt::clock::now() + std::chrono::seconds(seconds) - 500ms;
      text += seconds == 0 ? " a past time" : numbered(" a time in ms: ", seconds * 1000 - 500);
      if (writes && seconds == 0) ++writer_changes_;
    }
    announce(call, text);
    // The contract: "A waiting writer keeps new readers out." This is checked only if no writer has
    // got the lock or timed out since a writer was seen waiting. After either event, the order of
    // the waiting threads is not defined.
    const bool is_behind_writer = !writes && writer_first_at_ == writer_changes_;
    Visit& visit = visits_.emplace_back();
    visit.call = call;
    visit.writes = writes;
    visit.deadline = deadline;
    visit.thread = rt::thread([this, &visit, is_behind_writer, changes = writer_changes_] {
      if (!ask(visit)) return give_up(visit);
      check(!is_exact_ || !is_behind_writer || changes != writer_changes_, "sync.writer-waits",
            "a new reader stays out while a writer waits");
      stay(visit);
    });
    if (call.starts_with("try") && is_exact_ && operations_since_settled_ == 1) judge_try(visit);
  }

  // Checks the result of a try_lock. No other thread runs, so the state of the lock decides it.
  void judge_try(const Visit& visit) {
    const bool writes = visit.writes;
    const bool must_get_it = writes ? was_free_ : was_open_to_readers_;
    settle();
    check(!must_get_it || visit.state == inside,
          writes ? "try_lock_write gets a free lock"
                 : "try_lock_read gets the lock if no writer is inside or waits");
  }

  bool ask(const Visit& visit) {
    if (visit.call == "try_lock_read") return lock_.try_lock_read();
    if (visit.call == "try_lock_write") return lock_.try_lock_write();
    if (visit.call == "lock_read_until") return lock_.lock_read_until(visit.deadline);
    if (visit.call == "lock_write_until") return lock_.lock_write_until(visit.deadline);
    visit.writes ? lock_.lock_write() : lock_.lock_read();
    return true;
  }

  static void give_up(Visit& visit) {
    check(visit.call.starts_with("try") || rt::clock::now() >= visit.deadline, "sync.gives-up",
          "a timed call gives up only at its deadline");
    visit.state = gone;
  }

  void stay(Visit& visit) {
    check(count(inside, true) == 0, "sync.readers-or-writer", "nobody comes in beside a writer");
    check(!visit.writes || count(inside, false) == 0, "sync.readers-or-writer",
          "no writer comes in beside a reader, or during a downgrade");
    visit.state = inside;
    if (visit.writes) {
      ++writer_changes_;
      value_.set(1);
      visit.may_stop_writing.wait();
      if (!visit.downgrades) {
        visit.state = gone;
        return lock_.unlock_write();
      }
      visit.writes = false;
      lock_.downgrade();
    }
    visit.may_stop_reading.wait();
    static_cast<void>(value_.get());
    visit.state = gone;
    lock_.unlock_read();
  }

  // Lets one holder of the lock unlock or downgrade. Returns false if no thread holds the lock.
  bool let_one_go(Dice& dice) {
    const std::size_t first = dice.next() % 16;
    const bool downgrades = dice.one_in(2);
    for (std::size_t i = 0; i < visits_.size(); ++i) {
      const std::size_t index = (first + i) % visits_.size();
      Visit& visit = visits_[index];
      if (visit.state != inside || visit.next_gate().is_open()) continue;
      const char* call = !visit.writes ? "unlock_read" : downgrades ? "downgrade" : "unlock_write";
      announce(call, numbered("thread ", index + 1).append(": ").append(call));
      visit.downgrades = downgrades;
      visit.next_gate().open();
      return true;
    }
    return false;
  }

  void let_all_go() {
    step("let each thread leave as soon as it is inside");
    for (Visit& visit : visits_) {
      visit.may_stop_writing.open();
      visit.may_stop_reading.open();
    }
  }

  void let_a_second_pass() {
    // First wait until all threads sleep. Advancing the clock wakes all threads, which would hide a
    // lost wakeup.
    settle();
    announce("let a second pass", "let a second pass");
    ++writer_changes_;
    if (may_spin_) return rt::this_thread::sleep_for(1s);
    explore::hold_clock_at(rt::clock::now().time_since_epoch() + 1s);
  }

  void announce(std::string_view operation, const std::string& text) {
    step(text);
    ++operations_since_settled_;
    const OutsideArena outside;
    reach.count(operation, *this);
  }

  void settle() {
    if (std::exchange(operations_since_settled_, 0) == 0) return;
    if (may_spin_) {
      for (int i = 0; i < 6; ++i) rt::this_thread::yield();
      return;
    }
    explore::await_sleep_of_others();
    const bool is_writer_inside = count(inside, true) > 0;
    const bool writer_waits = count(calling, true) > 0;
    was_free_ = !is_writer_inside && count(inside, false) == 0;
    was_open_to_readers_ = !is_writer_inside && !writer_waits;
    writer_first_at_ = writer_waits && !is_writer_inside ? writer_changes_ : -1;
    for (const Visit& visit : visits_) {
      if (visit.state != calling) continue;
      check(!visit.call.starts_with("try"), "sync.gives-up", "a try never waits");
      check(rt::clock::now() < visit.deadline, "sync.gives-up", "a timed call ends in time");
      check(visit.writes ? !was_free_ : !was_open_to_readers_,
            visit.writes ? "no writer sleeps on while the lock is free"
                         : "no reader sleeps on while no writer is inside or waits");
    }
    if (is_exact_)
      check(lock_.is_locked() != was_free_, "sync.readers-or-writer",
            "is_locked() is true iff a reader or a writer is inside");
  }

  bool is_exact_;
  bool may_spin_;
  patina::RawRwLock lock_;
  rt::cell<int> value_{0};
  std::deque<Visit> visits_;
  int operations_since_settled_ = 0;
  int writer_changes_ = 0;  // goes up whenever a writer gets the lock, or may time out
  // The value of writer_changes_ when a writer was last seen waiting only for readers, or -1.
  int writer_first_at_ = -1;
  // The state of the lock the last time that all threads slept:
  bool was_free_ = true;
  bool was_open_to_readers_ = true;
};

template <Mode mode>
static void play(Dice dice, std::size_t length) {
  Visits(mode).play(dice, length);
}

}  // namespace rwlock_visits

TEST_CASE("2g.36 In any order of arrivals, timeouts and unlocks, a thread waits only while it must",
          "[2g.36]") {
  using rwlock_visits::Mode;
  using rwlock_visits::play;
  DrawnPrograms exact{.count = 500, .length_max = 12, .executions_each = 3};
  exact.memory = explore::Memory::sequential;
  exact.spurious_max = 0;
  DrawnPrograms weak{.count = 150, .length_max = 10, .executions_each = 4};
  exact.tolerates_livelock = weak.tolerates_livelock = true;
  if (explore_programs(exact, play<Mode::exact>) && explore_programs(weak, play<Mode::weak>))
    return;
  if (broken_rules() > 0) return;
  // The runs above ended because a waiting thread kept spinning, which the contract allows. With
  // such a lock, the test can't wait until all threads sleep. It still checks which threads hold
  // the lock together, and that every call returns.
  explore_programs({.count = 150,
                    .length_max = 8,
                    .executions_each = 4,
                    .steps_each_max = 20'000,
                    .spins_max = 200},
                   play<Mode::spinning>);
}
