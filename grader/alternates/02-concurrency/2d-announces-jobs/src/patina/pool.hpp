// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 2d, another answer: jobs from outside go through an inbox that workers poll under a mutex.
// Stealing and sleeping are as in the solution, whose comments explain them.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/call.hpp>
#include <patina/deque.hpp>
#include <patina/job.hpp>
#include <patina/latch.hpp>
#include <patina/rt/asymmetric_fence.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/rt/fiber_local.hpp>
#include <patina/rt/mutex.hpp>
#include <patina/rt/park.hpp>
#include <patina/rt/thread.hpp>
#include <patina/steal_queue.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <queue>
#include <type_traits>
#include <utility>
#include <vector>

namespace patina {

using JobQueue = std::conditional_t<deque_is_there, Deque<Job>, StealQueue<Job>>;

class Pool {
 public:
  explicit Pool(std::size_t workers) {
    PATINA_ASSERT(workers > 0, "a pool has at least one worker");
    for (std::size_t i = 0; i < workers; ++i) {
      workers_.push_back(std::make_unique<Worker>(*this, i));
    }
    for (const auto& worker : workers_) threads_.emplace_back([this, &worker] { work(*worker); });
  }

  ~Pool() {
    stopping_.store(true, rt::memory_order_release);
    wake_all();
    for (rt::thread& thread : threads_) thread.join();
  }
  Pool(const Pool&) = delete;
  Pool& operator=(const Pool&) = delete;
  std::size_t size() const { return workers_.size(); }
  static Pool& current() { return here() != nullptr ? here()->pool : shared(); }
  static Pool& shared() {
    static Pool pool(std::max<std::size_t>(rt::thread::hardware_concurrency(), 1));
    return pool;
  }

  template <class F>
  UnitResult<F> install(F f) {
    require_send_call<F>();
    return enter(f);
  }

  template <class F, class... Arguments>
  void spawn(F f, Arguments... arguments) {
    auto function = call(std::move(f), std::move(arguments)...);
    require_send_call<decltype(function)>();
    push(*SpawnedJob<decltype(function)>::make(std::move(function)));
  }

 private:
  template <class F, class G>
  friend auto join(F f, G g);
  friend class Latch;

  // A job is counted before it is queued. A worker that comes in between retries without a yield.
  class Inbox {
   public:
    void push(Job* job) {
      ++expected_;
      const std::lock_guard lock(mutex_);
      jobs_.push(job);
    }

    Job* pop() {
      Job* oldest = nullptr;
      while (oldest == nullptr && expected_ != 0) oldest = try_pop();
      return oldest;
    }

   private:
    Job* try_pop() {
      const std::lock_guard lock(mutex_);
      if (jobs_.empty()) return nullptr;
      --expected_;
      Job* const oldest = jobs_.front();
      jobs_.pop();
      return oldest;
    }

    rt::atomic<std::size_t> expected_{0};
    rt::mutex mutex_;
    std::queue<Job*> jobs_;  // guarded by mutex_
  };

  struct alignas(128) Worker {
    Worker(Pool& its_pool, std::size_t its_index) : pool(its_pool), index(its_index) {}
    Pool& pool;
    const std::size_t index;
    JobQueue queue;
  };
  static Worker*& here() { return rt::fiber_local<Worker*, Worker>::get(); }

  std::vector<std::unique_ptr<Worker>> workers_;
  Inbox from_outside_;  // jobs of threads that are not workers
  rt::atomic<bool> stopping_{false};
  alignas(128) rt::atomic<std::uint32_t> sleepers_{0};  // workers that sleep, or are about to
  rt::atomic<std::uint32_t> events_{0};                 // counts wake-ups; workers park on it
  alignas(128) std::vector<rt::thread> threads_;

  template <class F>
  UnitResult<F> enter(F& f) {
    if (here() != nullptr && &here()->pool == this) return invoke_unit(f);
    StackJob<F, Latch> job(f);
    push(job);
    job.latch.wait_outside();
    return job.outcome.take();
  }

  void push(Job& job) {
    if (Worker* const me = here(); me != nullptr && &me->pool == this) {
      me->queue.push(&job);
    } else {
      from_outside_.push(&job);
    }
    wake_one();
  }

  void work(Worker& me) {
    here() = &me;
    const auto stopped = [this] { return stopping_.load(rt::memory_order_acquire); };
    while (Job* const job = next_job(me, stopped)) job->run(*this);
  }

  Job* find_job(Worker& me) {
    if (Job* const newest = me.queue.pop()) return newest;
    for (std::size_t i = 1; i < size(); ++i) {
      if (Job* const job = steal_from(workers_[(me.index + i) % size()]->queue)) return job;
    }
    return from_outside_.pop();
  }
  template <class Queue>
  static Job* steal_from(Queue& queue) {
    for (;;) {
      const Steal<Job> stolen = queue.steal();
      if (!stolen.is_retry()) return stolen.is_success() ? stolen.item() : nullptr;
      rt::spin_hint();
    }
  }

  template <class Done>
  [[gnu::noinline]] Job* next_job(Worker& me, const Done& done) {
    for (bool woken = false;; woken = true) {
      for (int round = 0;; ++round) {
        const bool is_last_look = done();  // checked first, to find jobs from before the stop
        if (Job* const job = find_job(me)) return job;
        if (is_last_look) {
          if (woken) wake_one();  // the wake-up may have been for a job that is still there
          return nullptr;
        }
        if (round == idle_rounds) break;
        rt::this_thread::yield();
      }
      sleepers_.fetch_add(1, rt::memory_order_relaxed);
      rt::asymmetric_thread_fence_heavy();
      const std::uint32_t seen = events_.load(rt::memory_order_acquire);
      Job* const job = find_job(me);
      if (job == nullptr && !done()) rt::park(events_, seen);
      sleepers_.fetch_sub(1, rt::memory_order_relaxed);
      if (job != nullptr) return job;
    }
  }

  void wake_one() {
    if (count_event()) rt::unpark_one(events_);
  }
  void wake_all() {
    if (count_event()) rt::unpark_all(events_);
  }

  bool count_event() {
    rt::asymmetric_thread_fence_light();
    if (sleepers_.load(rt::memory_order_relaxed) == 0) [[likely]]
      return false;
    events_.fetch_add(1, rt::memory_order_release);
    return true;
  }

  bool take_back(Worker& me, const Job& job) {
    while (Job* const newest = me.queue.pop()) {
      if (newest == &job) [[likely]]
        return true;
      newest->run(*this);
    }
    return false;
  }

  [[gnu::noinline]] void work_until(Worker& me, const Latch& latch) {
    const auto done = [&latch] { return latch.is_set(); };
    while (!done()) {
      if (Job* const other = next_job(me, done)) other->run(*this);
    }
  }

  template <class F, class G>
  std::pair<UnitResult<F>, UnitResult<G>> join_here(Worker& me, F& f, G& g) {
    StackJob<G, Latch> right(g);
    me.queue.push(&right);
    wake_one();
    UnitResult<F> left = [&] {
      try {
        return invoke_unit(f);
      } catch (...) {
        if (take_back(me, right)) {
          right.run(*this);
        } else {
          work_until(me, right.latch);
        }
        throw;
      }
    }();
    if (take_back(me, right)) [[likely]]
      return {std::move(left), invoke_unit(g)};
    work_until(me, right.latch);
    return {std::move(left), right.outcome.take()};
  }
};

template <class F, class G>
auto join(F f, G g) {
  require_send_call<F>();
  require_send_call<G>();
  if (Pool::Worker* const me = Pool::here()) return me->pool.join_here(*me, f, g);
  auto inside = [&f, &g] { return Pool::here()->pool.join_here(*Pool::here(), f, g); };
  return Pool::shared().enter(inside);
}

}  // namespace patina
