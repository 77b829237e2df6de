// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4f, first part: latches, so that requests for the same keys take turns.
//
//   const Latched latched = co_await latches.acquire(keys);
//   // From here to the end of the scope no other task holds any of these keys.
//
// Interface:
//   Latches latches;                  REQUIRES: it outlives what it gave
//   latches.acquire(keys)             -> Task<Latched>, ready when the task alone holds all keys
//   Latched                           holds them until it is destroyed
//
// A rule computes its batch from what it sees in a view. Another batch for the same keys must not
// be written between the view and the end of the write: that is what latches are for. They live in
// memory, for one request; locks (4c) are rows, and live as long as a transaction.
//
// Contract:
//   - a key is held by one task at a time; tasks that want other keys are not kept waiting. (Keys
//     may be hashed to a fixed number of lines, if it is so great that two rarely meet in one);
//   - who asks first for a key has it first, in the order of the first polls. A task may ask for
//     all its keys at once, or for each one when it has those that sort before it;
//   - no two tasks wait for each other, in whatever order they name their keys. A key that is named
//     twice counts once;
//   - a task that is dropped while it waits leaves every line in which it waits, and lets the next
//     task in.
// Cost: no call searches the lines of other keys. A key that no task wants takes up no memory.
// Thread rule: the executor's thread.
// See also: TiKV's latch.rs, whose tasks take their keys one after the other, in sorted order.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>
#include <patina/oneshot.hpp>
#include <patina/task.hpp>

#include <algorithm>
#include <cstddef>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patina::mvcc {

class Latches;

namespace detail {

// One task that wants keys, or holds them. How you remember who waits is up to you: this is one
// way.
struct LatchTurn {
  std::vector<std::string> keys;            // sorted, each once
  std::size_t blocked = 0;                  // in so many lines somebody stands before it
  std::optional<OneshotSender<bool>> bell;  // told when `blocked` falls to 0
};

}  // namespace detail

// Keys that are held, or will be: it stands in their lines until it is destroyed.
class [[nodiscard]] Latched {
 public:
  Latched(Latched&& other) noexcept = default;
  Latched& operator=(Latched other) noexcept {
    std::swap(latches_, other.latches_);
    std::swap(turn_, other.turn_);
    return *this;
  }
  ~Latched();

 private:
  friend class Latches;
  Latched(Latches& latches, std::unique_ptr<detail::LatchTurn> turn) noexcept
      : latches_(&latches), turn_(std::move(turn)) {}

  Latches* latches_;
  std::unique_ptr<detail::LatchTurn> turn_;  // null: moved from
};

class Latches {
 public:
  Latches() = default;
  Latches(const Latches&) = delete;
  Latches& operator=(const Latches&) = delete;

  Task<Latched> acquire(std::vector<std::string> keys) {
    std::sort(keys.begin(), keys.end());
    keys.erase(std::unique(keys.begin(), keys.end()), keys.end());
    auto turn = std::make_unique<detail::LatchTurn>();
    turn->keys = std::move(keys);
    not_implemented("4f", "stand in the line of each key, and wait until first in all");
    co_return Latched(*this, std::move(turn));
  }

 private:
  friend class Latched;
  using Turn = detail::LatchTurn;

  // Helpers of your own go here.

  // Takes `turn` out of its lines, wherever in them it stands, and calls those who are first now.
  void leave(const Turn& turn) {
    static_cast<void>(turn);
    not_implemented("4f", "leave the lines, and call the tasks that are first in all now");
  }

  std::map<std::string, std::deque<Turn*>> lines_;  // of keys that are held; the first holds it
};

inline Latched::~Latched() {
  if (turn_) latches_->leave(*turn_);
}

}  // namespace patina::mvcc
