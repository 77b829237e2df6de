// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2k under the explorer: what a Waker does may be anything, also lock what woke it.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>

#include <patina/async/waker.hpp>
#include <patina/async_channel.hpp>
#include <patina/async_mutex.hpp>

#include <functional>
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

// Runs `action` when it is woken, and when its last Waker is destroyed.
struct Reentrant final : patina::Wakeable {
  explicit Reentrant(std::function<void()> to_run) : action(std::move(to_run)) {}
  ~Reentrant() override { action(); }
  void wake() noexcept override { action(); }
  std::function<void()> action;
};

// Leaves the only Waker of a new Reentrant with a future that has to wait.
template <class Future>
static void wait_as_task(Future& future, std::function<void()> action) {
  const Waker only(patina::CountedPtr<Reentrant>::make(std::move(action)));
  Context context(only);
  testkit::check(!future.poll(context).is_ready(), "the future has to wait");
}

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
  step("drop a future that was handed the lock: the next task takes the lock within its wake");
  explore::explore([] {
    AsyncMutex<int> mutex(0);
    auto guard = mutex.try_lock();
    std::optional dropped(mutex.lock());
    wait_as_task(*dropped, [] {});
    auto eager = patina::CountedPtr<Eager>::make(mutex);
    eager->poll();
    guard.reset();
    dropped.reset();
    testkit::check(eager->has_lock, "async.hand-over", "the next task has got the lock");
    eager->locking.reset();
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
  step("drop a waiting future, and hand the lock to another: each Waker's end calls try_lock");
  explore::explore([] {
    AsyncMutex<int> mutex(0);
    const auto use = [&] { static_cast<void>(mutex.try_lock()); };
    auto guard = mutex.try_lock();
    std::optional first(mutex.lock()), second(mutex.lock());
    wait_as_task(*first, use);
    wait_as_task(*second, use);
    first.reset();
    guard.reset();
  });
  step("replace the Wakers of a recv and of a send: each Waker's end uses the channel");
  explore::explore([] {
    bool is_in_use = true;  // a channel may keep a Waker until its own end
    auto channel = patina::async_bounded<int>(1);
    const auto use = [&] {
      if (is_in_use) static_cast<void>(channel.sender.try_send(0));
    };
    auto receiving = channel.receiver.recv();
    wait_as_task(receiving, use);
    const Waker other(patina::CountedPtr<Reentrant>::make([] {}));
    Context context(other);
    static_cast<void>(receiving.poll(context));
    while (channel.sender.try_send(1)) continue;
    std::optional sending(channel.sender.send(2));
    wait_as_task(*sending, use);
    wait_as_task(*sending, use);
    sending.reset();
    is_in_use = false;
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
  step("drop a send that was promised room: the wake of the next send uses the channel");
  explore::explore({.executions_max = 20, .steps_total_max = 100'000}, [] {
    auto [sender, receiver] = patina::async_bounded<int>(1);
    const Waker meddler(patina::CountedPtr<Meddler>::make(sender));
    Context context(meddler);
    testkit::check(sender.try_send(1).has_value(), "there is room for one");
    std::optional first(sender.send(2)), second(sender.send(3));
    testkit::check(!first->poll(context).is_ready(), "the channel is full");
    testkit::check(!second->poll(context).is_ready(), "the channel is full");
    testkit::check(receiver.try_recv().is_ready(), "a message is there");
    first.reset();
  });
}
