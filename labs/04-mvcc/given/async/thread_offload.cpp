// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/async/thread_offload.hpp>

namespace patina {

ThreadOffload::ThreadOffload(Executor& executor, int looks_before_sleep)
    : looks_before_sleep_(looks_before_sleep),
      returns_(executor.spawn(Returns(*this))),
      thread_([this] { run(); }) {}

ThreadOffload::~ThreadOffload() {
  {
    const std::lock_guard lock(mutex_);
    is_closing_ = true;
  }
  has_news_.notify_one();
  thread_.join();
}

void ThreadOffload::start(std::function<void()> work, std::function<void()> then) {
  std::list<Job> job;
  job.push_back({std::move(work), std::move(then)});
  {
    const std::lock_guard lock(mutex_);
    waiting_.splice(waiting_.end(), job);
  }
  has_news_.notify_one();
}

void ThreadOffload::look() {
  if (!has_finished_.load(rt::memory_order_relaxed)) return;
  for (const Job& job : take_finished()) job.then();
}

Poll<void> ThreadOffload::Returns::poll(Context& context) {
  offload_->set_waker(context.waker());
  for (const Job& job : offload_->take_finished()) job.then();
  return Pending{};
}

void ThreadOffload::set_waker(const Waker& waker) {
  const std::lock_guard lock(mutex_);
  waker_ = waker.clone();
}

std::list<ThreadOffload::Job> ThreadOffload::take_finished() {
  const std::lock_guard lock(mutex_);
  has_finished_.store(false, rt::memory_order_relaxed);
  return std::exchange(finished_, {});
}

void ThreadOffload::await_news(std::unique_lock<rt::mutex>& lock) {
  for (int looks = 0; looks < looks_before_sleep_ && !has_news(); ++looks) {
    lock.unlock();
    rt::this_thread::yield();
    lock.lock();
  }
  has_news_.wait(lock, [this] { return has_news(); });
}

void ThreadOffload::run() {
  std::unique_lock lock(mutex_);
  for (;;) {
    await_news(lock);
    if (is_closing_) return;
    std::list<Job> running;
    running.splice(running.end(), waiting_, waiting_.begin());
    lock.unlock();
    running.front().work();
    lock.lock();
    finished_.splice(finished_.end(), running);
    has_finished_.store(true, rt::memory_order_relaxed);
    const Waker waker = waker_.clone();
    lock.unlock();
    waker.wake();
    lock.lock();
  }
}

}  // namespace patina
