// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4g, second part: WaitQueue, where transactions stand in line for keys that others have
// locked.
//
//   const WaitPlace place = queue.enter("alice", transaction);
//   while (is_locked("alice")) co_await place.turn();
//
// Interface:
//   queue.enter(key, waiter)     -> WaitPlace, at the end of the key's line until it is destroyed
//   place.is_first()             is nobody ahead of it?
//   co_await place.turn()        ready when it is first, and was called since its last turn
//   queue.call(key)              the lock on the key has gone: calls the first in its line
//   queue.first(key)             who is first in its line, if there is one
//
// Contract:
//   - places of a key come to be first in the order in which they entered;
//   - call() wakes the first place alone. All others would find the key locked again;
//   - a call for a place that is not waiting just now is kept until it asks for its turn. If a
//     call wakes a turn() that is dropped before it ends, the call may be lost, but is better kept;
//   - a place that goes, wherever it stands, lets the others move up. Whoever becomes first by that
//     is called: the key may be free.
// REQUIRES: the queue outlives its places, and a place stays while its turn() runs.
// Thread rule: the executor's thread.
// See also: TiKV's storage/lock_manager/lock_waiting_queue.rs.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/mvcc/timestamp.hpp>
#include <patina/oneshot.hpp>
#include <patina/task.hpp>

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace patina::mvcc {

class WaitQueue;

namespace detail {

// How you remember who waits is up to you: this is one way.
struct Waiter {
  std::string key;
  Timestamp transaction;
  bool is_called = false;                   // since its last turn
  std::optional<OneshotSender<bool>> bell;  // while it waits for its turn
};

}  // namespace detail

class [[nodiscard]] WaitPlace {
 public:
  WaitPlace(WaitPlace&& other) noexcept = default;
  WaitPlace& operator=(WaitPlace other) noexcept {
    std::swap(queue_, other.queue_);
    std::swap(waiter_, other.waiter_);
    return *this;
  }
  ~WaitPlace();

  bool is_first() const;
  Task<> turn() const;

 private:
  friend class WaitQueue;
  WaitPlace(WaitQueue& queue, std::unique_ptr<detail::Waiter> waiter) noexcept
      : queue_(&queue), waiter_(std::move(waiter)) {}

  WaitQueue* queue_;
  std::unique_ptr<detail::Waiter> waiter_;  // null: moved from
};

class WaitQueue {
 public:
  WaitQueue() = default;
  WaitQueue(const WaitQueue&) = delete;
  WaitQueue& operator=(const WaitQueue&) = delete;

  bool is_empty() const { return lines_.empty(); }

  WaitPlace enter(std::string key, Timestamp transaction) {
    auto waiter = std::make_unique<detail::Waiter>();
    waiter->key = std::move(key);
    waiter->transaction = transaction;
    lines_[waiter->key].push_back(waiter.get());
    return WaitPlace(*this, std::move(waiter));
  }

  std::optional<Timestamp> first(const std::string& key) const {
    const auto line = lines_.find(key);
    if (line == lines_.end()) return std::nullopt;
    return line->second.front()->transaction;
  }

  void call(const std::string& key) {
    // BEGIN SOLUTION(4g)
    // STUB: static_cast<void>(key);
    // STUB: not_implemented("4g", "wake the first in the key's line, if there is one");
    const auto line = lines_.find(key);
    if (line != lines_.end()) wake(*line->second.front());
    // END SOLUTION
  }

 private:
  friend class WaitPlace;
  using Waiter = detail::Waiter;

  bool is_first(const Waiter& waiter) const {
    return lines_.find(waiter.key)->second.front() == &waiter;
  }

  Task<> turn(Waiter& waiter) const {
    // BEGIN SOLUTION(4g)
    // STUB: static_cast<void>(waiter);
    // STUB: not_implemented("4g", "wait until this place is first and called");
    // STUB: co_return;
    while (!waiter.is_called) {
      auto [bell, rung] = oneshot<bool>();
      waiter.bell.emplace(std::move(bell));
      static_cast<void>(co_await std::move(rung));
    }
    waiter.is_called = false;
    // END SOLUTION
  }

  void leave(const Waiter& waiter) {
    // BEGIN SOLUTION(4g)
    // STUB: static_cast<void>(waiter);
    // STUB: not_implemented("4g", "take the place out of its line, and call a new first one");
    const auto at = lines_.find(waiter.key);
    std::deque<Waiter*>& line = at->second;
    const bool was_first = line.front() == &waiter;
    std::erase(line, &waiter);
    if (line.empty())
      lines_.erase(at);
    else if (was_first)
      wake(*line.front());
    // END SOLUTION
  }

  // Helpers of your own go here.
  // BEGIN SOLUTION(4g)
  // STUB:
  // Whoever is called is first, and stays first until it leaves: so `is_called` is all that turn()
  // has to look at.
  static void wake(Waiter& waiter) {
    waiter.is_called = true;
    if (auto bell = std::exchange(waiter.bell, std::nullopt))
      static_cast<void>(std::move(*bell).send(true));
  }
  // END SOLUTION

  std::map<std::string, std::deque<Waiter*>> lines_;  // by key; no line is empty
};

inline WaitPlace::~WaitPlace() {
  if (waiter_) queue_->leave(*waiter_);
}
inline bool WaitPlace::is_first() const { return queue_->is_first(*waiter_); }
inline Task<> WaitPlace::turn() const { return queue_->turn(*waiter_); }

}  // namespace patina::mvcc
