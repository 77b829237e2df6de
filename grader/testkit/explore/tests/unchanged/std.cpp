// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests libstdc++'s types from <future>, <mutex>, <semaphore> and related headers.
#include <barrier>
#include <condition_variable>
#include <future>
#include <latch>
#include <semaphore>
#include <shared_mutex>
#include <stdexcept>

#include "expect.hpp"

namespace unchanged {
namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

// One thread writes and then signals; the other one waits and then reads.
template <class Signal, class Wait>
void hand_over(Signal signal, Wait wait) {
  int value = 0;
  together([&] { value = 1, signal(); }, [&] { wait(), seen(value); });
}

void test_signals() {
  expect_outcomes({"1"}, "latch", [] {
    std::latch latch(1);
    hand_over([&] { latch.count_down(); }, [&] { latch.wait(); });
  });
  expect_outcomes({"1"}, "semaphore", [] {
    std::binary_semaphore semaphore(0);
    hand_over([&] { semaphore.release(); }, [&] { semaphore.acquire(); });
  });
  expect_outcomes({"1"}, "barrier", [] {
    std::barrier barrier(2);
    hand_over([&] { barrier.arrive_and_wait(); }, [&] { barrier.arrive_and_wait(); });
  });
  expect_outcomes({"1"}, "atomic wait", [] {
    std::atomic<bool> flag = false;
    hand_over([&] { flag = true, flag.notify_one(); }, [&] { flag.wait(false); });
  });
  expect(Kind::lost_wakeup, "a notification before the store", [] {
    std::atomic<int> flag = 0;
    hand_over([&] { flag.notify_one(), flag = 1; }, [&] { flag.wait(0); });
  });
  expect(Kind::none, "a stop token wakes condition_variable_any", [] {
    std::mutex mutex;
    std::condition_variable_any changed;
    const std::jthread waiter([&](const std::stop_token& token) {
      std::unique_lock lock(mutex);
      changed.wait(lock, token, [] { return false; });
    });
  });
  expect(Kind::lost_wakeup, "and no other condition variable", [] {
    std::mutex mutex;
    std::condition_variable changed;
    std::jthread waiter([&](const std::stop_token& token) {
      std::unique_lock lock(mutex);
      while (!token.stop_requested()) changed.wait(lock);
    });
    waiter.request_stop(), changed.notify_all();
  });
}

void test_futures() {
  expect_outcomes({"1"}, "promise", [] {
    std::promise<void> promise;
    hand_over([&] { promise.set_value(); }, [&] { promise.get_future().get(); });
  });
  expect_outcomes({"1"}, "async",
                  [] { seen(std::async(std::launch::async, [] { return 1; }).get()); });
  expect(Kind::none, "an exception passes through a packaged_task", [] {
    std::packaged_task<void()> task([] { throw std::runtime_error("a text that is not short"); });
    std::future<void> future = task.get_future();
    const std::jthread worker(std::move(task));
    try {
      future.get();
    } catch (const std::runtime_error& error) {
      check(std::string(error.what()).size() == 24, "it is whole");
    }
  });
  expect(Kind::deadlock, "a promise that nobody keeps", [] {
    std::promise<int> promise;
    promise.get_future().wait();
  });
  expect_outcomes({"2"}, "call_once runs again after an exception", [] {
    std::once_flag once;
    int calls = 0;
    const auto call = [&] {
      try {
        std::call_once(once, [&] {
          if (++calls == 1) throw std::runtime_error("first");
        });
      } catch (const std::runtime_error&) {
      }
    };
    together(call, call, call);
    seen(calls);
  });
  expect(Kind::none, "atomic<shared_ptr>", [] {
    std::atomic<std::shared_ptr<int>> shared = std::make_shared<int>(1);
    together([&] { shared = std::make_shared<int>(2); }, [&] { seen(*shared.load()); });
  });
}

template <class Mutex, template <class> class Guard, int depth = 1>
void count_under() {
  Mutex mutex;
  int count = 0;
  const auto add = [&] {
    Guard<Mutex> guards[depth];
    for (Guard<Mutex>& guard : guards) guard = Guard<Mutex>(mutex);
    ++count;
  };
  together(add, add);
  seen(count);
}

void test_locks() {
  expect_outcomes({"2"}, "mutex", count_under<std::mutex, std::unique_lock>);
  expect_outcomes({"2"}, "recursive_mutex", count_under<std::recursive_mutex, std::unique_lock, 2>);
  expect_outcomes({"2"}, "shared_mutex", count_under<std::shared_mutex, std::unique_lock>);
  expect(Kind::race, "a write under a shared lock",
         count_under<std::shared_mutex, std::shared_lock>);
  expect(Kind::misuse, "a mutex is locked twice", count_under<std::mutex, std::unique_lock, 2>);
  expect(Kind::deadlock, "two locks in two orders", [] {
    std::mutex a, b;
    together([&] { const std::lock_guard x(a), y(b); }, [&] { const std::lock_guard x(b), y(a); });
  });
  expect(Kind::none, "scoped_lock takes them in any order", [] {
    std::mutex a, b;
    together([&] { const std::scoped_lock lock(a, b); },
             [&] { const std::scoped_lock lock(b, a); });
  });
}

// `wait` returns false iff it has timed out, which takes an hour of virtual time.
template <class Signal, class Wait>
void within_an_hour(Signal signal, Wait wait) {
  const std::jthread other(signal);
  const Clock::time_point start = Clock::now();
  const bool has_come = wait();
  check(has_come || Clock::now() - start >= 1h, "a timeout takes its time");
  seen(has_come);
}

void test_time() {
  expect_outcomes({"0", "1"}, "condition_variable::wait_until, by the calendar", [] {
    std::mutex mutex;
    std::condition_variable changed;
    bool is_done = false;
    within_an_hour(
        [&] {
          const std::lock_guard lock(mutex);
          is_done = true, changed.notify_one();
        },
        [&] {
          std::unique_lock lock(mutex);
          return changed.wait_until(lock, std::chrono::system_clock::now() + 1h,
                                    [&] { return is_done; });
        });
  });
  expect_outcomes({"0", "1"}, "future::wait_for", [] {
    std::promise<void> promise;
    const std::future<void> future = promise.get_future();
    within_an_hour([&] { promise.set_value(); },
                   [&] { return future.wait_for(1h) == std::future_status::ready; });
  });
  expect_outcomes({"0", "1"}, "semaphore::try_acquire_for", [] {
    std::binary_semaphore semaphore(0);
    within_an_hour([&] { semaphore.release(); }, [&] { return semaphore.try_acquire_for(1h); });
  });
  expect_outcomes({"0", "1"}, "timed_mutex", [] {
    std::timed_mutex mutex;
    within_an_hour([&] { const std::lock_guard lock(mutex); },
                   [&] { return std::unique_lock(mutex, 1h).owns_lock(); });
  });
  expect_outcomes({"0", "1"}, "shared_timed_mutex", [] {
    std::shared_timed_mutex mutex;
    within_an_hour([&] { const std::lock_guard lock(mutex); },
                   [&] { return std::shared_lock(mutex, 1h).owns_lock(); });
  });
  expect_outcomes({"1"}, "a sleep, and a loop that reads the clock", [] {
    const Clock::time_point start = Clock::now();
    std::this_thread::sleep_for(24h);
    while (Clock::now() < start + 24h + 1s) continue;
    seen(Clock::now() - start < 25h);
  });
}

}  // namespace

void test_std() {
  test_signals();
  test_futures();
  test_locks();
  test_time();
}

}  // namespace unchanged
