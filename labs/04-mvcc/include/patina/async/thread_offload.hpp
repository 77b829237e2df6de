// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ThreadOffload: an Offload with a thread of its own, for programs on a machine.
//
// Interface:
//   ThreadOffload offload(executor);     REQUIRES: the executor outlives it
//   ThreadOffload offload(executor, 0);  its thread sleeps as soon as it has no job. Otherwise it
//   looks
//                                        for the next one a hundred times first, which is faster,
//                                        and takes processor time from other programs
//   offload.start(work, then)            `work` runs on the thread; `then` runs on the executor's,
//                                        while that runs
//   offload.look()                       as offload.hpp says
//
// A finished job comes back through a task of the executor, which the thread wakes. Jobs are
// created and destroyed on the executor's thread alone: what they hold need not be Send. Thread
// rule: start() and the destructor belong to the executor's thread.
#pragma once

#include <patina/async/context.hpp>
#include <patina/async/offload.hpp>
#include <patina/executor.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/rt/mutex.hpp>
#include <patina/rt/thread.hpp>

#include <functional>
#include <list>
#include <mutex>
#include <utility>

namespace patina {

class ThreadOffload final : public Offload {
 public:
  explicit ThreadOffload(Executor& executor, int looks_before_sleep = 100);  // some tens of us
  ThreadOffload(const ThreadOffload&) = delete;
  ThreadOffload& operator=(const ThreadOffload&) = delete;

  ~ThreadOffload() override;

  void start(std::function<void()> work, std::function<void()> then) override;

  void look() override;

 private:
  struct Job {
    std::function<void()> work, then;
  };

  // A future that is never ready: each poll does what comes after the jobs that are finished.
  class Returns {
   public:
    explicit Returns(ThreadOffload& offload) noexcept : offload_(&offload) {}
    Poll<void> poll(Context& context);

   private:
    ThreadOffload* offload_;
  };

  void set_waker(const Waker& waker);
  std::list<Job> take_finished();

  // Waking a thread that sleeps takes as long as a short write. The next job often comes at once,
  // so the thread lets others run for a moment before it sleeps.
  void await_news(std::unique_lock<rt::mutex>& lock);
  bool has_news() const { return is_closing_ || !waiting_.empty(); }

  // The thread. A job changes lists, and never its place in memory.
  void run();

  const int looks_before_sleep_;
  rt::mutex mutex_;
  rt::condition_variable has_news_;  // for the thread
  std::list<Job> waiting_;
  std::list<Job> finished_;  // `then` is still to be called
  Waker waker_;              // of the task that calls it
  bool is_closing_ = false;
  rt::atomic<bool> has_finished_{false};  // may be read without the mutex, as a hint
  JoinHandle<void> returns_;
  rt::thread thread_;
};

}  // namespace patina
