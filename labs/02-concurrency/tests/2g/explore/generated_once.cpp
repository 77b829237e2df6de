// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2g under the explorer: random calls of a OnceCell, and random rounds at a Barrier.
#include <testkit/catch.hpp>
#include <testkit/drawn_programs.hpp>
#include <testkit/explore/gate.hpp>

#include <patina/barrier.hpp>
#include <patina/once.hpp>
#include <patina/rt/cell.hpp>

using namespace testkit;

namespace once_calls {

namespace rt = patina::rt;

static const Reach reach("2g OnceCell", {"get", "set", "get_or_init", "get_or_init that throws"});

struct Failure {
  int of_thread;
};

// Starts threads that each make one call on a OnceCell. An initializer (the function passed to
// get_or_init) blocks until the test lets it return.
class Calls {
 public:
  Kinds kinds() const {
    return {{"no value", !has_value_ && running_ == nullptr},
            {"a function runs", running_ != nullptr},
            {"callers wait", running_ != nullptr && callers_ > 1},
            {"a function has thrown", !has_value_ && failures_ > 0},
            {"has a value", has_value_}};
  }

  void play(Dice& dice, std::size_t length) {
    for (std::size_t i = 0; i < length; ++i) {
      if (!dice.one_in(3) || !end_function()) start(dice);
      if (!dice.one_in(3)) let_others_run();
    }
    step("let all functions end: every caller must return");
    for (Gate& gate : gates_) gate.open();
    for (rt::thread& thread : threads_) thread.join();
    step("all threads have ended: get");
    check((cell_.get() != nullptr) == has_value_, "get gives a value iff a call has made one");
    if (!has_value_) return;
    expect_value(*cell_.get());
    // The contract: "Once it is done, a call costs one load."
    step("get_or_init and set once more");
    const std::uint64_t before = explore::futex_calls();
    Gate never_opened;
    get_or_init(0, false, never_opened);
    set(0);
    check(explore::futex_calls() == before, "once it is done, a call makes no system call");
  }

 private:
  void start(Dice& dice) {
    static constexpr std::string_view calls[] = {"get", "set", "get_or_init",
                                                 "get_or_init that throws"};
    const std::string_view call = calls[std::min<std::uint64_t>(dice.next() % 6, 3)];
    const int number = static_cast<int>(threads_.size()) + 1;
    threads_.emplace_back([this, call, number, &gate = gates_.emplace_back()] {
      begin_operation(reach, call, *this);
      if (call == "get") return get();
      ++callers_;
      call == "set" ? set(number) : get_or_init(number, call != "get_or_init", gate);
      --callers_;
    });
  }

  void get() {
    if (const MoveOnly* const value = cell_.get()) expect_value(*value);
  }

  void set(int number) {
    const std::optional<MoveOnly> back = cell_.set(MoveOnly("value", number));
    check(!back || back->value() == number, "set gives back the value that it does not keep");
    const MoveOnly* const value = cell_.get();
    check(value != nullptr, "the cell has a value when set returns");
    check(back.has_value() == (value->value() != number),
          "set returns nothing iff its own value is in the cell");
    expect_value(*value);
  }

  void get_or_init(int number, bool throws, Gate& gate) {
    bool has_run = false;
    const auto make = [&] {
      check(running_ == nullptr, "the function runs in one thread at a time");
      check(!has_value_, "no function runs once there is a value");
      check(!std::exchange(has_run, true), "sync.once-again", "a call tries its function once");
      running_ = &gate;
      gate.wait();
      attempts_.set(attempts_.get() + 1);
      running_ = nullptr;
      failures_ += throws ? 1 : 0;
      if (throws) throw Failure{number};
      has_value_ = true;
      return MoveOnly("value", number);
    };
    try {
      const MoveOnly& value = cell_.get_or_init(make);
      check(!has_run || !throws, "sync.once-again", "the exception reaches the caller");
      check(!has_run || value.value() == number, "the cell keeps what the function has made");
      expect_value(value);
    } catch (const Failure& failure) {
      check(failure.of_thread == number, "sync.once-again",
            "only the caller whose function has thrown gets the exception");
    }
  }

  void expect_value(const MoveOnly& value) {
    has_value_ = true;
    check(running_ == nullptr, "there is no value while a function is making one");
    if (first_seen_ == 0) first_seen_ = value.value();
    check(value.value() > 0 && value.value() == first_seen_, "all threads see the same value");
  }

  // Lets the running initializer return. Returns false if none is waiting at its gate.
  bool end_function() {
    if (running_ == nullptr || running_->is_open()) return false;
    step("let the running function end");
    running_->open();
    return true;
  }

  // The contract lets a waiting caller spin, so the other threads may never sleep. This function
  // therefore only yields a few times.
  static void let_others_run() {
    for (int i = 0; i < 6; ++i) rt::this_thread::yield();
  }

  patina::OnceCell<MoveOnly> cell_;
  rt::cell<int> attempts_{0};  // if two initializers overlap, they race on this variable
  std::deque<Gate> gates_;
  std::vector<rt::thread> threads_;
  Gate* running_ = nullptr;  // the gate of the initializer that is running, or null
  int callers_ = 0;
  int failures_ = 0;
  int first_seen_ = 0;
  bool has_value_ = false;
};

}  // namespace once_calls

namespace barrier_rounds {

namespace rt = patina::rt;

static const Reach reach("2g Barrier", {"arrive_and_wait"});

constexpr std::size_t threads_max = 5;
constexpr std::size_t rounds_max = 5;

struct Round {
  std::size_t arrived = 0;
  std::size_t returned = 0;
  int leaders = 0;
  rt::cell<int> notes[threads_max]{};  // each thread writes its own, and then reads all
};

struct Rounds {
  std::size_t threads;
  std::size_t count;
  patina::Barrier barrier{static_cast<std::uint32_t>(threads)};
  Round rounds[rounds_max]{};
};

struct Member {
  Rounds& shared;
  std::size_t index;
  std::size_t round = 0;

  Kinds kinds() const {
    const std::size_t arrived = shared.rounds[round].arrived;
    return {{"alone", shared.threads == 1},
            {"first of the round", arrived == 0 && shared.threads > 1},
            {"others wait, and others are missing", arrived > 0 && arrived + 1 < shared.threads},
            {"last of the round", arrived > 0 && arrived + 1 == shared.threads},
            {"others are still in the round before",
             round > 0 && shared.rounds[round - 1].returned < shared.threads}};
  }

  void run() {
    for (; round < shared.count; ++round) {
      Round& now = shared.rounds[round];
      now.notes[index].set(1);
      begin_operation(reach, "arrive_and_wait", *this);
      ++now.arrived;
      if (shared.barrier.arrive_and_wait()) ++now.leaders;
      check(now.arrived == shared.threads, "no thread goes on before all have arrived");
      if (++now.returned == shared.threads) check(now.leaders == 1, "a round has one leader");
      for (const rt::cell<int>& note : now.notes) static_cast<void>(note.get());
    }
  }
};

static void play(Dice dice, std::size_t length) {
  Rounds shared{1 + dice.next() % threads_max, length};
  step(numbered("make a barrier for ", shared.threads));
  std::vector<Member> members;
  for (std::size_t i = 0; i < shared.threads; ++i) members.push_back({shared, i});
  run_together(members);
}

}  // namespace barrier_rounds

TEST_CASE("2g.37 In any order of calls and exceptions, a OnceCell gets one value, which all see",
          "[2g.37]") {
  explore_programs({.count = 250, .length_max = 9, .executions_each = 4},
                   [](Dice dice, std::size_t length) { once_calls::Calls().play(dice, length); });
}

TEST_CASE("2g.38 A barrier for any number of threads has one leader in each round", "[2g.38]") {
  explore_programs({.count = 50, .length_max = barrier_rounds::rounds_max}, barrier_rounds::play);
}
