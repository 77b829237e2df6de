// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Generated programs in which threads poll a flag under locks. A fair scheduler ends each of them,
// so none is a livelock. Each has a twin in which no thread sets the flag. The twin is a livelock.
#include <patina/base/random.hpp>
#include <testkit/channel.hpp>

#include <unistd.h>

#include <array>
#include <string>
#include <vector>

#include "litmus.hpp"

using namespace litmus;

namespace {

enum class Locking { blocking, trying, shared, trying_shared, exchange, ticket, futex, count };
enum class Pause { none, yield, hint, sleep, count };

struct Shape {
  std::vector<Locking> locks;  // nested, the outermost first
  int pollers = 1;
  int steps_inside = 0;  // steps inside the critical section
  int steps_outside = 0;
  bool writes = false;        // the steps counted above are writes, not loads
  bool main_polls = false;    // thread 0 is a poller, and not the setter
  bool is_announced = false;  // a poller gives up unless the setter has begun
  Pause pause = Pause::none;
  explore::Plan plan = explore::Plan::portfolio;
  explore::Memory memory = explore::Memory::weak;
};

template <class Value>
Value draw(patina::base::Random& random, Value limit) {
  return static_cast<Value>(random.below(static_cast<std::uint64_t>(limit)));
}

Shape shape_of(std::uint64_t number) {
  patina::base::Random random(number);
  Shape shape;
  for (int i = draw(random, 4); i > 0; --i) shape.locks.push_back(draw(random, Locking::count));
  shape.pollers = 1 + draw(random, 3);
  shape.steps_inside = draw(random, draw(random, 4) == 0 ? 40 : 5);
  shape.steps_outside = draw(random, 5);
  shape.writes = draw(random, 2) == 0;
  shape.main_polls = draw(random, 2) == 0;
  shape.is_announced = draw(random, 2) == 0;
  shape.pause = draw(random, Pause::count);
  shape.plan = static_cast<explore::Plan>(draw(random, 4));
  shape.memory = static_cast<explore::Memory>(draw(random, 2));
  return shape;
}

void take_pause(Pause pause) {
  if (pause == Pause::yield) rt::this_thread::yield();
  if (pause == Pause::hint) rt::spin_hint();
  if (pause == Pause::sleep) rt::this_thread::sleep_for(std::chrono::milliseconds(1));
}

// The setter needs each lock exclusively.
Locking exclusive(Locking how) {
  if (how == Locking::shared) return Locking::blocking;
  return how == Locking::trying_shared ? Locking::trying : how;
}

class AnyLock {
 public:
  void lock(Locking how, Pause pause) {
    if (how == Locking::blocking) return mutex_.lock();
    if (how == Locking::shared) return mutex_.lock_shared();
    const std::uint32_t ticket = how == Locking::ticket ? tickets_.fetch_add(1) : 0;
    while (!try_lock(how, ticket)) {
      if (how == Locking::futex) rt::park(word_, 1);
      take_pause(pause);
    }
  }

  void unlock(Locking how) {
    if (how == Locking::blocking || how == Locking::trying) return mutex_.unlock();
    if (how == Locking::shared || how == Locking::trying_shared) return mutex_.unlock_shared();
    word_.store(how == Locking::ticket ? word_.load() + 1 : 0);
    if (how == Locking::futex) rt::unpark_one(word_);
  }

 private:
  bool try_lock(Locking how, std::uint32_t ticket) {
    if (how == Locking::trying) return mutex_.try_lock();
    if (how == Locking::trying_shared) return mutex_.try_lock_shared();
    return how == Locking::ticket ? word_.load(acquire) == ticket : word_.exchange(1) == 0;
  }

  rt::shared_mutex mutex_;
  rt::atomic<std::uint32_t> word_{0};
  rt::atomic<std::uint32_t> tickets_{0};
};

class Polling {
 public:
  Polling(const Shape& shape, bool sets_flag) : shape_(shape), sets_flag_(sets_flag) {}

  void run() {
    std::vector<rt::thread> others;
    for (int i = 1; i < shape_.pollers; ++i) others.emplace_back([this] { poll(); });
    others.emplace_back([this] { shape_.main_polls ? set() : poll(); });
    shape_.main_polls ? poll() : set();
    for (rt::thread& other : others) other.join();
  }

 private:
  void poll() {
    const std::vector<Locking>& kinds = shape_.locks;
    for (bool is_set = false; !is_set; take_pause(shape_.pause)) {
      for (std::size_t i = 0; i < kinds.size(); ++i) locks_[i].lock(kinds[i], shape_.pause);
      is_set = flag_.load(relaxed);
      work(shape_.steps_inside);
      for (std::size_t i = kinds.size(); i-- > 0;) locks_[i].unlock(kinds[i]);
      work(shape_.steps_outside);
      if (shape_.is_announced && sets_flag_ && !has_begun_.load()) return;
    }
  }

  void set() {
    const std::vector<Locking>& kinds = shape_.locks;
    has_begun_.store(true);
    for (std::size_t i = 0; i < kinds.size(); ++i)
      locks_[i].lock(exclusive(kinds[i]), shape_.pause);
    flag_.store(sets_flag_, relaxed);
    for (std::size_t i = kinds.size(); i-- > 0;) locks_[i].unlock(exclusive(kinds[i]));
  }

  void work(int steps) {
    for (int i = 0; i < steps; ++i)
      shape_.writes ? counter_.fetch_add(1, relaxed) : counter_.load(relaxed);
  }

  const Shape& shape_;
  const bool sets_flag_;
  std::array<AnyLock, 3> locks_;
  rt::atomic<bool> flag_{false};
  rt::atomic<bool> has_begun_{false};
  Atomic counter_{0};
};

// Sets the explorer's seed. The seed normally comes in a message from the grader, so this function
// sends such a message through a pipe.
void assign_seed(std::uint64_t seed) {
  const std::string line = "PATINA1 nonce 0 test " + std::to_string(seed);
  std::array<int, 2> ends{};
  REQUIRE(::pipe(ends.data()) == 0);
  REQUIRE(::write(ends[1], line.data(), line.size()) == std::ssize(line));
  ::close(ends[1]);
  testkit::Assignment assignment;
  REQUIRE(testkit::connect("--channel=" + std::to_string(ends[0]) + ",-1", assignment));
}

Kind found_in_program(std::uint64_t number, bool sets_flag) {
  const Shape shape = shape_of(number);
  Options options = quiet();
  options.plan = shape.plan;
  options.memory = shape.memory;
  options.executions_max = 800;
  options.steps_total_max = 60'000;
  const std::uint64_t usual_seed = testkit::seed();
  assign_seed(number);
  const Result result = explore::explore(options, [&] { Polling(shape, sets_flag).run(); });
  assign_seed(usual_seed);
  return result.failure.kind;
}

TEST_CASE("Polling for a flag that another thread sets is no livelock, under any locks") {
  for (std::uint64_t i = 0; i < 400; ++i) {
    INFO("program " << i);
    CHECK(found_in_program(i, true) == Kind::none);
  }
}

TEST_CASE("Polling for a flag that nobody sets is a livelock, under any locks") {
  for (std::uint64_t i = 0; i < 40; ++i) {  // only 40, because tracing each failure takes time
    INFO("program " << i);
    CHECK(found_in_program(i, false) == Kind::livelock);
  }
}

}  // namespace
