// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 2e: Ring<T>, a bounded queue for many producers and many consumers, without a lock.
//
// Interface:
//   Ring<T> ring(8)              room for exactly 8 values; any number from 1 on
//   ring.push(value)             a Result: nothing, or the value again if there was no room
//   ring.pop()                   the oldest value, or nothing if there was none
//   ring.len(), is_empty(), is_full(), capacity()
//
// Contract:
//   - every value that was pushed is popped once, or destroyed with the ring; values of one
//     producer are popped in the order of its pushes;
//   - everything that a producer did before its push happens before everything that the consumer
//     does after its pop of this value. Everything that a consumer did to a place happens before
//     the next push into it;
//   - "full", "empty" and len() were true at one moment between the call and its return, in one
//     order of all calls on which all threads agree. So after a pop, a thread finds room, and after
//     a push, it finds a value, unless another thread took it. This is true even if another thread
//     stops in the middle of a push.
// If another call is still using a place, a push or pop waits for this call, but for no other.
// (Strictly, this is not lock-free; the chapter says why it does not matter.)
// Cost: O(1) for each call, if no other thread interferes.
// Thread rule: any thread may call every function except the constructor and the destructor. A Ring
// is Send and Sync iff T is Send.
// See also: Dmitry Vyukov, Bounded MPMC queue; crossbeam's ArrayQueue.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>
#include <patina/base/unexpected.hpp>
#include <patina/result.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/rt/cell.hpp>
#include <patina/rt/thread.hpp>
#include <patina/send.hpp>

#include <bit>
#include <concepts>
#include <cstddef>
#include <limits>
#include <memory>
#include <optional>
#include <source_location>
#include <type_traits>
#include <utility>

namespace patina {

// Count, the type of all positions, is a parameter, so that in a test 8-bit positions wrap around.
template <class T, class Count = std::size_t>
class Ring {
  static_assert(std::unsigned_integral<Count> && !std::same_as<Count, bool>);
  static_assert(std::is_nothrow_move_constructible_v<T> && std::is_nothrow_destructible_v<T>,
                "who has claimed a place must be able to fill it, or the ring stands still");

 public:
  // REQUIRES: 1 <= capacity, and four times as many fit into a Count. Asserts at `where`.
  explicit Ring(std::size_t capacity,
                std::source_location where = std::source_location::current())
      : capacity_(capacity) {
    static_cast<void>(where);
    not_implemented("2e", "make `capacity` places, each free for its first value");
  }

  Ring(const Ring&) = delete;
  Ring& operator=(const Ring&) = delete;

  // Destroys what was not popped.
  ~Ring() {
  }

  [[nodiscard]] Result<void, T> push(T value) {
    static_cast<void>(value);
    not_implemented("2e", "claim the place at the tail if it is free, and fill it");
  }

  [[nodiscard]] std::optional<T> pop() {
    not_implemented("2e", "claim the place at the head if it is filled, and empty it");
  }

  // The number of values, including those whose push or pop has claimed a place but is not
  // finished.
  std::size_t len() const noexcept {
    not_implemented("2e", "count from the head to the tail, both of one moment");
  }

  bool is_empty() const noexcept {  // is there nothing to pop?
    not_implemented("2e", "say whether there is nothing to pop");
  }

  bool is_full() const noexcept {  // is there no room?
    not_implemented("2e", "say whether there is no room");
  }

  std::size_t capacity() const noexcept { return capacity_; }

  PATINA_UNSAFE_SEND(Ring, true);  // whatever T is?
  PATINA_UNSAFE_SYNC(Ring, true);

 private:
  union Room {
    Room() noexcept {}
    ~Room() {}
    T value;  // made and destroyed explicitly: an empty place has none
  };
  // This is one way to do it, and no test depends on it. The upper bits of a position are the lap,
  // and the lower bits the index; lap_ is the distance from one lap to the next. The stamp of a
  // free place is the position that may be pushed there next. The stamp of a filled place is its
  // position plus 1.
  struct Place {
    rt::atomic<Count> stamp{0};
    rt::cell<Room> room;
  };


  const std::size_t capacity_;
  Count lap_ = 0;
  std::unique_ptr<Place[]> places_;
  // Producers write one of them, and consumers the other, so each has its own cache line.
  alignas(64) rt::atomic<Count> head_{0};
  alignas(64) rt::atomic<Count> tail_{0};
};

}  // namespace patina
