// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2k: random sequences of polls, drops and releases of an AsyncMutex, compared with a queue.
#include <testkit/catch.hpp>
#include <testkit/polled_task.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <patina/async_mutex.hpp>

#include <list>

using namespace testkit;

namespace {

const Reach reach("2k AsyncMutex", {"lock", "poll", "drop the future", "try_lock", "release"},
                  {{"release", "free"}, {"release", "handed over, and not polled yet"}});

class Model {
 public:
  Model() = default;
  Model(const Model&) = delete;
  Model& operator=(const Model&) = delete;

  // A future joins the wait queue at its first poll, and not when it is created.
  void lock(Dice& dice) {
    Waiter& waiter = waiters_.emplace_back(++last_number_, mutex_);
    announce("lock", waiter);
    if (!dice.one_in(4)) poll_one(std::prev(waiters_.end()), false);
  }
  void poll(Dice& dice) {
    if (waiters_.empty()) return;
    const auto waiter = choose(dice);
    poll_one(waiter, dice.one_in(2));
  }
  void drop(Dice& dice) {
    if (waiters_.empty()) return;
    const auto waiter = choose(dice);
    announce("drop the future", *waiter);
    std::erase(line_, &*waiter);
    waiters_.erase(waiter);
  }
  void try_lock(Dice&) {
    step("try_lock");
    reach.count("try_lock", *this);
    auto guard = mutex_.try_lock();
    check(guard.has_value() == (!guard_ && line_.empty()), "async.lock-fair",
          "try_lock gets the lock iff no guard has it and no task is in line");
    if (guard) guard_.emplace(std::move(*guard));
  }
  void release(Dice&) {
    if (!guard_) return;
    step("release: drop the guard");
    reach.count("release", *this);
    guard_.reset();
  }
  void compare() const {
    if (is_handed_over() && !line_.front()->task.is_woken())
      check(false, "async.hand-over",
            numbered("task ", line_.front()->number) + " has the lock now, and the Waker of its " +
                "latest poll is woken");
  }

  Kinds kinds() const {
    return {{"free", !guard_ && line_.empty()},
            {"a guard has it, and nobody waits", guard_ && line_.empty()},
            {"a guard has it, and several wait", guard_ && line_.size() > 1},
            {"handed over, and not polled yet", is_handed_over()},
            {"a future was never polled", waiters_.size() > line_.size()}};
  }

 private:
  struct Waiter {
    Waiter(std::size_t its_number, patina::AsyncMutex<int>& mutex)
        : number(its_number), future(mutex.lock()) {}

    std::size_t number;
    patina::AsyncLocking<int> future;
    PolledTask task;
  };
  using Place = std::list<Waiter>::iterator;

  bool is_handed_over() const { return !guard_ && !line_.empty(); }
  Place choose(Dice& dice) {
    return std::next(waiters_.begin(), static_cast<std::ptrdiff_t>(dice.below(waiters_.size())));
  }
  void announce(const char* operation, const Waiter& waiter, const char* more = "") const {
    step(numbered("task ", waiter.number) + ": " + operation + more);
    reach.count(operation, *this);
  }

  void poll_one(Place waiter, bool has_new_waker) {
    announce("poll", *waiter, waker_words(has_new_waker));
    if (!waiter->task.waits()) line_.push_back(&*waiter);
    const bool is_its_turn = !guard_ && line_.front() == &*waiter;
    auto answer = waiter->task.poll(waiter->future, has_new_waker);
    check(answer.is_ready() == is_its_turn,
          is_its_turn ? "the task gets the lock, since no guard has it and no task came earlier"
                      : "the task waits, since a guard or an earlier task has the lock");
    if (!answer.is_ready()) return;
    guard_.emplace(std::move(answer).take());
    std::erase(line_, &*waiter);
    waiters_.erase(waiter);
  }

  patina::AsyncMutex<int> mutex_;
  std::optional<patina::AsyncGuard<int>> guard_;
  std::list<Waiter> waiters_;
  std::vector<Waiter*> line_;  // the waiting futures, in the order of their first polls
  std::size_t last_number_ = 0;
};

}  // namespace

TEST_CASE("2k.34 In any sequence of polls and drops, the lock goes to the tasks in their order",
          "[2k.34]") {
  check_sequences<Model>(
      {&Model::lock, &Model::poll, &Model::drop, &Model::try_lock, &Model::release}, 12'000,
      Shrink::numbers);
}
