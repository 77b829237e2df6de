// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2k: many tasks on two workers.
#include <testkit/catch.hpp>

#include <patina/async/vouch.hpp>
#include <patina/async_channel.hpp>
#include <patina/async_mutex.hpp>
#include <patina/multi_executor.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/rt/thread.hpp>

#include <chrono>
#include <cstddef>
#include <functional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

using namespace testkit;
using patina::AsyncMutex;
using patina::Context;
using patina::MultiExecutor;
using patina::MultiHandle;
using patina::Pending;
using patina::Poll;
using patina::vouch_send;

namespace rt = patina::rt;

// Ready after that many polls, in each of which it adds one.
struct Adds {
  AsyncMutex<int>* sum;
  int left;
  Poll<int> poll(Context& context) {
    if (left == 0) return 1;
    if (auto guard = sum->try_lock()) {
      **guard += 1;
      --left;
    }
    context.waker().wake();
    return Pending{};
  }
};

TEST_CASE("2k.13 Tasks that yield all the time run on several workers, each poll once",
          "[2k.13]") {
  AsyncMutex<int> sum(0);
  MultiExecutor executor(2);
  step("run 50 tasks that add 20 times");
  std::vector<MultiHandle<int>> handles;
  for (int i = 0; i < 50; ++i) handles.push_back(executor.spawn(vouch_send(Adds{&sum, 20})));
  int ended = 0;
  for (auto& handle : handles) ended += MultiExecutor::block_on(std::move(handle));
  CHECK(ended == 50);
  CHECK(**sum.try_lock() == 1000);
}

// Ends its poll when the other one has begun its own.
struct Meets {
  rt::atomic<int>* arrived;
  Poll<void> poll(Context&) {
    arrived->fetch_add(1, rt::memory_order_relaxed);
    while (arrived->load(rt::memory_order_relaxed) < 2) rt::this_thread::yield();
    return patina::Ready{};
  }
};

TEST_CASE("2k.14 Two workers poll two tasks at the same time", "[2k.14]") {
  rt::atomic<int> arrived{0};
  MultiExecutor executor(2);
  step("spawn two tasks, each of which waits in its poll for that of the other");
  auto first = executor.spawn(vouch_send(Meets{&arrived}));
  auto second = executor.spawn(vouch_send(Meets{&arrived}));
  MultiExecutor::block_on(std::move(first));
  MultiExecutor::block_on(std::move(second));
  CHECK(arrived.load() == 2);
}

static std::size_t this_thread() {
  return std::hash<std::thread::id>{}(std::this_thread::get_id());
}

// Never ready. Notes that it was polled, and who destroys it.
class Waits {
 public:
  Waits(rt::atomic<bool>& is_polled, rt::atomic<std::size_t>& ended_by)
      : is_polled_(&is_polled), ended_by_(&ended_by) {}
  Waits(Waits&& other) noexcept
      : is_polled_(other.is_polled_), ended_by_(std::exchange(other.ended_by_, nullptr)) {}
  ~Waits() {
    if (ended_by_ != nullptr) ended_by_->store(this_thread());
  }
  Poll<void> poll(Context&) {
    is_polled_->store(true);
    return Pending{};
  }

 private:
  rt::atomic<bool>* is_polled_;
  rt::atomic<std::size_t>* ended_by_;
};

TEST_CASE("2k.22 A dropped handle does not destroy the task's future: a worker does", "[2k.22]") {
  MultiExecutor executor(1);
  int ended_here = 0;
  step("twenty times: spawn a task that waits for ever, let it be polled, and drop its handle");
  for (int i = 0; i < 20; ++i) {
    rt::atomic<bool> is_polled{false};
    rt::atomic<std::size_t> ended_by{0};
    {
      const auto handle = executor.spawn(vouch_send(Waits(is_polled, ended_by)));
      while (!is_polled) rt::this_thread::yield();
      std::this_thread::sleep_for(std::chrono::milliseconds(1));  // the poll ends
    }
    while (ended_by == 0) rt::this_thread::yield();
    ended_here += ended_by == this_thread() ? 1 : 0;
  }
  CHECK(ended_here == 0);
}

// Waits in its poll until the gate is open, and then writes its letter.
struct Writes {
  const rt::atomic<bool>* is_open;
  std::string* log;
  char letter;
  int yields = 0;
  Poll<void> poll(Context& context) {
    while (!*is_open) rt::this_thread::yield();
    *log += letter;
    if (yields-- == 0) return patina::Ready{};
    context.waker().wake();
    return Pending{};
  }
};

TEST_CASE("2k.29 A worker takes tasks in the order in which they were spawned or woken",
          "[2k.29]") {
  rt::atomic<bool> is_open{false};
  std::string log;
  MultiExecutor executor(1);
  step("spawn four tasks while the only worker is busy with the first");
  std::vector<MultiHandle<void>> handles;
  for (const char letter : {'a', 'b', 'c', 'd'})
    handles.push_back(executor.spawn(vouch_send(Writes{&is_open, &log, letter})));
  is_open = true;
  for (auto& handle : handles) MultiExecutor::block_on(std::move(handle));
  CHECK(log == "abcd");
  step("do the same with three tasks that each wake themselves twice");
  is_open = false;
  log.clear();
  handles.clear();
  for (const char letter : {'a', 'b', 'c'})
    handles.push_back(executor.spawn(vouch_send(Writes{&is_open, &log, letter, 2})));
  is_open = true;
  for (auto& handle : handles) MultiExecutor::block_on(std::move(handle));
  CHECK(log == "abcabcabc");
}
