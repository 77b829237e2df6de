// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests the C library's POSIX functions, both inside an exploration and outside of one.
#include <pthread.h>
#include <semaphore.h>
#include <unistd.h>

#include <atomic>
#include <condition_variable>
#include <future>

#include "expect.hpp"

namespace unchanged {
namespace {

void test_calls() {
  expect_outcomes({"2"}, "a static pthread mutex, and the result of a thread", [] {
    static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
    const auto add = [](void* count) {
      ::pthread_mutex_lock(&mutex), ++*static_cast<int*>(count), ::pthread_mutex_unlock(&mutex);
      return count;
    };
    int count = 0;
    pthread_t other{};
    void* result = nullptr;
    ::pthread_create(&other, nullptr, add, &count);
    add(&count);
    ::pthread_join(other, &result);
    seen(*static_cast<int*>(result));
  });
  expect_outcomes({"1"}, "a semaphore hands over a value", [] {
    sem_t semaphore;
    int value = 0;
    ::sem_init(&semaphore, 0, 0);
    together([&] { value = 1, ::sem_post(&semaphore); },
             [&] { ::sem_wait(&semaphore), seen(value); });
    ::sem_destroy(&semaphore);
  });
  expect_outcomes({"1"}, "and so does a barrier", [] {
    pthread_barrier_t barrier;
    int value = 0;
    ::pthread_barrier_init(&barrier, nullptr, 2);
    together([&] { value = 1, ::pthread_barrier_wait(&barrier); },
             [&] { ::pthread_barrier_wait(&barrier), seen(value); });
    ::pthread_barrier_destroy(&barrier);
  });
  expect(Kind::none, "each thread has its own value of a key, which ends with it", [] {
    pthread_key_t key{};
    ::pthread_key_create(&key, [](void* value) { delete static_cast<int*>(value); });
    const auto use = [key] {
      check(::pthread_getspecific(key) == nullptr, "it is new");
      ::pthread_setspecific(key, new int(1));
    };
    together(use, use);
  });
  static int ends[2];
  expect_true(::pipe(ends) == 0, "there is a pipe");
  const Result piped = expect(Kind::none, "a read from a pipe does not hang", [] {
    char byte = 0;
    together([&] { seen(::read(ends[0], &byte, 1)); }, [&] { seen(::write(ends[1], "a", 1)); });
  });
  ::close(ends[0]), ::close(ends[1]);
  expect_true(!piped.is_exhausted && !piped.unseen.empty(), "and the result names the gap");
}

// The same program may have ordinary tests, and threads that run beside an exploration.
void test_real_threads() {
  std::atomic<bool> is_over = false;
  std::mutex mutex;
  std::atomic<int> rounds = 0;
  std::future<void> beside = std::async(std::launch::async, [&] {
    for (; !is_over; ++rounds) {
      const std::lock_guard lock(mutex);
      const std::vector<int> numbers(100);
    }
  });
  while (rounds == 0) std::this_thread::yield();
  expect_outcomes({"3"}, "a real thread does not disturb an exploration", [] {
    std::atomic<int> count = 0;
    const auto add = [&] { ++count; };
    together(add, add, add);
    seen(count.load());
  });
  is_over = true;
  beside.get();
}

}  // namespace

void test_posix() {
  test_calls();
  test_real_threads();
}

}  // namespace unchanged
