// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 2k under the explorer: which writes a poll must see, which thread frees a channel, and that idle
// workers sleep.
#include <testkit/catch.hpp>
#include <testkit/explore.hpp>
#include <testkit/rule.hpp>

#include <patina/async/driver.hpp>
#include <patina/async_channel.hpp>
#include <patina/async_mutex.hpp>
#include <patina/multi_executor.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/rt/cell.hpp>
#include <patina/rt/thread.hpp>

#include <optional>
#include <utility>

using namespace testkit;
namespace rt = patina::rt;
using patina::MultiExecutor;

static const explore::Options some_orders{.plan = explore::Plan::pct, .executions_max = 1500};

// Only the executor's own synchronization orders the accesses to `is_up` and `polls`.
struct Signal {
  rt::atomic<bool> is_up{false};
  rt::cell<int> polls{0};
  rt::thread raiser;
  bool wakes_early = false;  // also wakes the task before the signal is up
};

// A future whose first poll starts a thread. That thread raises the signal and wakes the task.
struct AwaitsSignal {
  Signal* signal;

  patina::Poll<void> poll(patina::Context& context) const {
    if (signal->polls.get() == 0) {
      signal->raiser = rt::thread([raised = signal, waker = context.waker().clone()] {
        if (raised->wakes_early) waker.wake();
        raised->is_up.store(true, rt::memory_order_relaxed);
        waker.wake();
      });
    }
    signal->polls.set(signal->polls.get() + 1);
    if (signal->is_up.load(rt::memory_order_relaxed)) return patina::Ready{};
    return patina::Pending{};
  }
  PATINA_UNSAFE_SEND(AwaitsSignal, true);
};

TEST_CASE("2k.31 A poll sees the poll before it, and all that came before its wake", "[2k.31]") {
  step("with two workers: raise a flag in another thread, and wake the task that waits for it");
  explore::explore(some_orders, [] {
    Signal signal;
    MultiExecutor executor(2);
    MultiExecutor::block_on(executor.spawn(AwaitsSignal{&signal}));
    signal.raiser.join();
  });
  step("wake the task, raise the flag, and wake the task again, while it may still be queued");
  explore::explore(some_orders, [] {
    Signal signal;
    signal.wakes_early = true;
    MultiExecutor executor(1);
    MultiExecutor::block_on(executor.spawn(AwaitsSignal{&signal}));
    signal.raiser.join();
  });
  step_about("async.channel-close",
             "receive, while another thread sends twice and drops the sender");
  explore::explore({.plan = explore::Plan::random, .executions_max = 500}, [] {
    auto channel = patina::async_bounded<int>(1);
    rt::thread other([&] {
      const auto sender = std::move(channel.sender);
      for (int i = 0; i < 2; ++i) static_cast<void>(MultiExecutor::block_on(sender.send(i)));
    });
    int received = 0;
    while (MultiExecutor::block_on(channel.receiver.recv())) ++received;
    testkit::check(received == 2, "both messages come out before ChannelClosed");
    other.join();
  });
  step_about("async.lock", "add to a locked value in two threads, by lock and by try_lock");
  explore::explore({.plan = explore::Plan::random, .executions_max = 500}, [] {
    patina::AsyncMutex<int> sum(0);
    const auto add = [&] {
      *MultiExecutor::block_on(sum.lock()) += 1;
      if (const auto guard = sum.try_lock()) **guard += 1;
    };
    rt::thread other(add);
    add();
    other.join();
    testkit::check(sum.try_lock().has_value(), "the lock is free in the end");
  });
}

// A future whose poll blocks the worker until the bell rings.
struct BlocksWorker {
  patina::Bell* bell;

  patina::Poll<void> poll(patina::Context&) const {
    bell->wait(std::nullopt);
    return patina::Ready{};
  }
  PATINA_UNSAFE_SEND(BlocksWorker, true);
};

TEST_CASE("2k.32 A worker without a task sleeps, until there is one", "[2k.32]") {
  step("wait until both workers sleep, before a task and after it");
  explore::explore({.plan = explore::Plan::random, .executions_max = 20}, [] {
    Signal signal;
    MultiExecutor executor(2);
    explore::await_sleep_of_others();
    MultiExecutor::block_on(executor.spawn(AwaitsSignal{&signal}));
    signal.raiser.join();
    explore::await_sleep_of_others();
  });
  step("twice: keep one of two sleeping workers busy, and spawn a task for the other one");
  explore::explore({.plan = explore::Plan::random, .executions_max = 60}, [] {
    patina::Bell first, second;
    MultiExecutor executor(2);
    for (const bool has_pause : {true, false}) {
      explore::await_sleep_of_others();
      auto busy = executor.spawn(BlocksWorker{&first});
      if (has_pause) explore::await_sleep_of_others();
      second.ring();
      MultiExecutor::block_on(executor.spawn(BlocksWorker{&second}));
      first.ring();
      MultiExecutor::block_on(std::move(busy));
    }
  });
}

TEST_CASE("2k.33 The last sender frees a channel only after the other senders have left",
          "[2k.33]") {
  step("drop the receiver, try to send, and then drop two senders in two threads");
  explore::explore([] {
    std::optional sender = patina::async_unbounded<int>().sender;
    testkit::check(!sender->try_send(1).has_value(), "a send fails once the receiver is gone");
    rt::thread other([copy = sender]() mutable { copy.reset(); });
    sender.reset();
    other.join();
  });
}
