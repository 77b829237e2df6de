// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 2k, first part: child tasks that all end before the block that started them.
//
//   TaskScope scope(executor);
//   scope.spawn(fetches(url, scope.stop_token()));
//   scope.spawn(watches(clock, scope.stop_token()));
//   co_await scope.join();
//
// Interface:
//   scope.spawn(future)          starts a child, which runs beside the others; its value is void
//   co_await scope.join()        waits until all children have ended; then throws the exception of
//                                the first child that failed
//   scope.stop_token()           for a child that wants to end early
//   scope.request_stop()         asks all children to end
//   co_await stopped(token)      ready when a stop is requested, from whichever thread
//   until_stopped(token, future) the future's value as a Result, or Stopped{} if a stop comes first
//
// Contract:
//   - if a child throws, all others are asked to stop; each ends in its own way and time;
//   - join waits for every child, also for those that are spawned meanwhile, and also after a child
//     has failed. So no child still uses the scope's variables when the exception leaves it;
//   - only one join waits at a time. After a join has thrown, the scope may only be destroyed;
//   - the destructor of the scope cancels all running children at once. They are gone before any
//     object that was declared before the scope, so they may borrow these objects.
//
// Thread rule: only the executor's thread uses it; any thread may call request_stop or use a
// stop_source.
// See also: Nathaniel J. Smith, Notes on structured concurrency (2018); folly::coro::AsyncScope;
// tokio_util's CancellationToken.
#pragma once

#include <patina/async/context.hpp>
#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>
#include <patina/base/unexpected.hpp>
#include <patina/executor.hpp>
#include <patina/result.hpp>

#include <concepts>
#include <exception>
#include <memory>
#include <stop_token>
#include <type_traits>
#include <utility>
#include <vector>

namespace patina {

struct Stopped {
  bool operator==(const Stopped&) const = default;
};

class [[nodiscard]] UntilStop {
 public:
  explicit UntilStop(std::stop_token token) noexcept : token_(std::move(token)) {}

  // Another thread may request a stop between any two lines, so the callback must be registered
  // before the last check.
  Poll<void> poll(Context& context) {
    // BEGIN SOLUTION(2k)
    // STUB: static_cast<void>(context);
    // STUB: not_implemented("2k", "leave a stop_callback that wakes, and look");
    callback_ = std::make_unique<Callback>(token_, Wake{context.waker().clone()});
    if (token_.stop_requested()) return Ready{};
    return Pending{};
    // END SOLUTION
  }

 private:
  struct Wake {
    Waker waker;
    void operator()() const noexcept { waker.wake(); }
  };
  using Callback = std::stop_callback<Wake>;

  std::stop_token token_;
  std::unique_ptr<Callback> callback_;  // for the latest poll
};

inline UntilStop stopped(std::stop_token token) noexcept { return UntilStop(std::move(token)); }

template <Future F>
class [[nodiscard]] UntilStopped {
 public:
  using Value = Result<OutputOf<F>, Stopped>;
  UntilStopped(std::stop_token token, F&& future)
      : future_(std::forward<F>(future)), stop_(std::move(token)) {}

  // A value that is ready when the stop comes still counts.
  Poll<Value> poll(Context& context) {
    if (Poll<OutputOf<F>> value = future_.poll(context)) {
      if constexpr (std::is_void_v<OutputOf<F>>)
        return Value();
      else
        return Value(std::move(value).take());
    }
    if (stop_.poll(context)) return Value(unexpected(Stopped{}));
    return Pending{};
  }

 private:
  F future_;
  UntilStop stop_;
};

template <class F>
  requires Future<F>
UntilStopped<F> until_stopped(std::stop_token token, F&& future) {
  return UntilStopped<F>(std::move(token), std::forward<F>(future));
}

namespace detail {

// The state that a scope and its children share.
struct ScopeState final : Counted {
  int running = 0;  // children that have neither ended nor failed
  std::exception_ptr failure;
  Waker joiner;
  std::stop_source stop;

  // A child has ended; `why` is not null iff it failed.
  void child_ended(std::exception_ptr why) noexcept {
    // BEGIN SOLUTION(2k)
    // STUB: static_cast<void>(why);
    // STUB: not_implemented("2k", "keep the first failure, ask the others to stop, wake the join");
    if (why) {
      if (!failure) failure = std::move(why);
      stop.request_stop();
    }
    if (--running == 0) std::exchange(joiner, {}).wake();
    // END SOLUTION
  }
};

template <Future F>
class ScopeChild {
 public:
  ScopeChild(CountedPtr<ScopeState> state, F future)
      : state_(std::move(state)), future_(std::move(future)) {}

  Poll<void> poll(Context& context) {
    try {
      if (!future_.poll(context)) return Pending{};
      state_->child_ended(nullptr);
    } catch (...) {
      state_->child_ended(std::current_exception());
    }
    return Ready{};
  }

 private:
  CountedPtr<ScopeState> state_;
  F future_;
};

}  // namespace detail

class [[nodiscard]] ScopeJoin {
 public:
  explicit ScopeJoin(CountedPtr<detail::ScopeState> state) noexcept : state_(std::move(state)) {}

  Poll<void> poll(Context& context) {
    // BEGIN SOLUTION(2k)
    // STUB: static_cast<void>(context);
    // STUB: not_implemented("2k", "wait until no child runs, then throw what the first one threw");
    if (state_->running > 0) {
      state_->joiner = context.waker().clone();
      return Pending{};
    }
    if (const auto why = std::exchange(state_->failure, nullptr)) std::rethrow_exception(why);
    return Ready{};
    // END SOLUTION
  }

 private:
  CountedPtr<detail::ScopeState> state_;
};

class TaskScope {
 public:
  explicit TaskScope(Executor& executor) : executor_(executor) {}
  TaskScope(const TaskScope&) = delete;
  TaskScope& operator=(const TaskScope&) = delete;

  // This forgets children that have ended, so that a scope may live long.
  template <Future F>
    requires(!std::is_reference_v<F> && std::same_as<OutputOf<F>, void>)
  void spawn(F future) {
    if (children_.size() == children_.capacity())
      std::erase_if(children_, [](const JoinHandle<void>& one) { return one.is_finished(); });
    ++state_->running;
    children_.push_back(executor_.spawn(detail::ScopeChild<F>(state_, std::move(future))));
  }

  ScopeJoin join() { return ScopeJoin(state_); }
  std::stop_token stop_token() const noexcept { return state_->stop.get_token(); }
  void request_stop() noexcept { state_->stop.request_stop(); }

 private:
  Executor& executor_;
  CountedPtr<detail::ScopeState> state_ = CountedPtr<detail::ScopeState>::make();
  std::vector<JoinHandle<void>> children_;  // dropping them cancels the children
};

}  // namespace patina
