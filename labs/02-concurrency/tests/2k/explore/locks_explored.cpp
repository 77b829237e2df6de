// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2k under the explorer: what a Waker does may be anything, also lock what woke it.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/async/waker.hpp>
#include <patina/async_channel.hpp>
#include <patina/async_mutex.hpp>

#include <memory>
#include <optional>
#include <utility>

using namespace testkit;
using patina::AsyncLocking;
using patina::AsyncMutex;
using patina::Context;
using patina::Waker;

// Polls its future at once when it is woken, as a simple executor may.
struct Eager final : patina::Wakeable {
  explicit Eager(AsyncMutex<int>& mutex) : locking(mutex.lock()) {}
  void wake() noexcept override { poll(); }
  void poll() {
    const Waker self(patina::CountedPtr<Eager>::share(*this));
    Context context(self);
    has_lock = locking->poll(context).is_ready();  // and drops the guard
  }

  std::optional<AsyncLocking<int>> locking;
  bool has_lock = false;
};

TEST_CASE("2k.20 Nobody is woken while a lock is held inside", "[2k.20]") {
  step("drop a guard: who is woken takes the lock at once, in the same thread");
  explore::explore([] {
    AsyncMutex<int> mutex(0);
    auto guard = mutex.try_lock();
    auto eager = patina::CountedPtr<Eager>::make(mutex);
    eager->poll();
    testkit::check(!eager->has_lock, "it waits");
    guard.reset();
    testkit::check(eager->has_lock, "it had the lock");
    eager->locking.reset();
    testkit::check(mutex.try_lock().has_value(), "and gave it back");
  });
}

// A task that ends with its last Waker, and looks at the mutex then.
struct Curious final : patina::Wakeable {
  explicit Curious(AsyncMutex<int>& to_look_at) : mutex(to_look_at) {}
  ~Curious() override { testkit::check(!mutex.try_lock().has_value(), "it is taken"); }
  void wake() noexcept override {}
  AsyncMutex<int>& mutex;
};

TEST_CASE("2k.21 A Waker that is replaced dies when no lock is held inside", "[2k.21]") {
  step("poll with a Waker that is the last of its task, and then with another one");
  explore::explore([] {
    AsyncMutex<int> mutex(0);
    const auto guard = mutex.try_lock();
    auto locking = mutex.lock();
    {
      const Waker last(patina::CountedPtr<Curious>::make(mutex));
      Context context(last);
      testkit::check(!locking.poll(context).is_ready(), "it waits");
    }
    const Waker other(patina::CountedPtr<Curious>::make(mutex));
    Context context(other);
    testkit::check(!locking.poll(context).is_ready(), "it still waits");
  });
}

// Uses its channel when it is woken.
struct Meddler final : patina::Wakeable {
  explicit Meddler(patina::AsyncSender<int> own) : sender(std::move(own)) {}
  void wake() noexcept override { static_cast<void>(sender.try_send(0)); }
  patina::AsyncSender<int> sender;
};

// A message that keeps its own channel open.
struct Boomerang {
  std::shared_ptr<void> sender;
};

TEST_CASE("2k.26 A channel wakes no task, and destroys no message, while it holds its lock",
          "[2k.26]") {
  step("wake the receiver by a send, and senders by a receive and a close: each wake sends");
  explore::explore({.executions_max = 20, .steps_total_max = 100'000}, [] {
    auto [sender, receiver] = patina::async_bounded<int>(1);
    const Waker meddler(patina::CountedPtr<Meddler>::make(sender));
    Context context(meddler);
    testkit::check(!receiver.recv().poll(context).is_ready(), "the channel is empty");
    testkit::check(sender.try_send(1).has_value(), "there is room for one");
    auto first = sender.send(2);
    auto second = sender.send(3);
    testkit::check(!first.poll(context).is_ready(), "the channel is full");
    testkit::check(!second.poll(context).is_ready(), "the channel is full");
    testkit::check(receiver.try_recv().is_ready(), "a message is there");
    receiver.close();
  });
  step("drop a receiver whose unread message holds the last sender");
  explore::explore({.executions_max = 20, .steps_total_max = 100'000}, [] {
    auto channel = patina::async_unbounded<Boomerang>();
    auto last = std::make_shared<patina::AsyncSender<Boomerang>>(std::move(channel.sender));
    testkit::check(last->try_send({last}).has_value(), "there is room");
    last.reset();
  });
}
