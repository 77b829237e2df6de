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
    // BEGIN SOLUTION(2e)
    // STUB: static_cast<void>(where);
    // STUB: not_implemented("2e", "make `capacity` places, each free for its first value");
    if (capacity == 0) fail_assertion("a ring has room for one value at least", where);
    if (capacity > std::numeric_limits<Count>::max() / 4)
      fail_assertion("positions are far more numbers than there are places", where);
    // More than the number of places, so that "filled" for the last place is not the first stamp of
    // the next lap. (Mutant 2e-lap-too-short.)
    lap_ = std::bit_ceil(static_cast<Count>(capacity + 1));
    places_ = std::make_unique<Place[]>(capacity);
    for (std::size_t i = 0; i < capacity; ++i)
      places_[i].stamp.store(static_cast<Count>(i), rt::memory_order_relaxed);
    // END SOLUTION
  }

  Ring(const Ring&) = delete;
  Ring& operator=(const Ring&) = delete;

  // Destroys what was not popped.
  ~Ring() {
    // BEGIN SOLUTION(2e)
    // STUB:
    const Count end = tail_.load(rt::memory_order_relaxed);
    for (Count at = head_.load(rt::memory_order_relaxed); at != end; at = after(at))
      place(at).room.with_mut([](Room& room) { std::destroy_at(std::addressof(room.value)); });
    // END SOLUTION
  }

  [[nodiscard]] Result<void, T> push(T value) {
    // BEGIN SOLUTION(2e)
    // STUB: static_cast<void>(value);
    // STUB: not_implemented("2e", "claim the place at the tail if it is free, and fill it");
    Count tail = tail_.load(rt::memory_order_relaxed);
    while (true) {
      Place& slot = place(tail);
      // Acquire: the thread that popped the last value from here has finished moving it out.
      const Count stamp = slot.stamp.load(rt::memory_order_acquire);
      if (stamp == tail) {
        // One step claims the place; seq_cst for threads that check for "empty".
        if (tail_.compare_exchange_weak(tail, after(tail), rt::memory_order_seq_cst,
                                        rt::memory_order_relaxed)) {
          fill(slot, tail, std::move(value));
          return {};
        }
        continue;
      }
      // The stamp is still from the previous lap. Either the ring is full, or another thread is
      // just popping this place; the stamp can't tell. If the head is one lap behind now, the ring
      // is full, and the tail that was read is still right. (Mutants 2e-full-without-a-look,
      // 2e-full-is-relaxed.)
      if (stamp == static_cast<Count>(tail + 1 - lap_) &&
          head_.load(rt::memory_order_seq_cst) == static_cast<Count>(tail - lap_)) {
        return unexpected(std::move(value));
      }
      rt::spin_hint();
      tail = tail_.load(rt::memory_order_relaxed);
    }
    // END SOLUTION
  }

  [[nodiscard]] std::optional<T> pop() {
    // BEGIN SOLUTION(2e)
    // STUB: not_implemented("2e", "claim the place at the head if it is filled, and empty it");
    Count head = head_.load(rt::memory_order_relaxed);
    while (true) {
      Place& slot = place(head);
      const Count stamp = slot.stamp.load(rt::memory_order_acquire);  // see fill()
      if (stamp == static_cast<Count>(head + 1)) {
        if (head_.compare_exchange_weak(head, after(head), rt::memory_order_seq_cst,
                                        rt::memory_order_relaxed)) {
          return take(slot, head);
        }
        continue;
      }
      // Not filled in this lap: the ring is empty, or another thread is just pushing here. (Mutants
      // 2e-empty-without-a-look, 2e-empty-is-relaxed.)
      if (stamp == head && tail_.load(rt::memory_order_seq_cst) == head) return std::nullopt;
      rt::spin_hint();
      head = head_.load(rt::memory_order_relaxed);
    }
    // END SOLUTION
  }

  // The number of values, including those whose push or pop has claimed a place but is not
  // finished.
  std::size_t len() const noexcept {
    // BEGIN SOLUTION(2e)
    // STUB: not_implemented("2e", "count from the head to the tail, both of one moment");
    while (true) {
      const Count tail = tail_.load(rt::memory_order_seq_cst);
      const Count head = head_.load(rt::memory_order_seq_cst);
      // The tail has not moved, so both numbers were true when the head was read. (Mutant
      // 2e-len-of-two-moments.)
      if (tail_.load(rt::memory_order_seq_cst) != tail) continue;
      const std::size_t from = index(head), to = index(tail);
      if (head == tail) return 0;
      return from < to ? to - from : capacity_ - from + to;
    }
    // END SOLUTION
  }

  bool is_empty() const noexcept {  // is there nothing to pop?
    // BEGIN SOLUTION(2e)
    // STUB: not_implemented("2e", "say whether there is nothing to pop");
    // The head can't pass the tail: if it was equal to the tail of now, it still is. (Mutant
    // 2e-empty-by-the-place.)
    const Count head = head_.load(rt::memory_order_seq_cst);
    return tail_.load(rt::memory_order_seq_cst) == head;
    // END SOLUTION
  }

  bool is_full() const noexcept {  // is there no room?
    // BEGIN SOLUTION(2e)
    // STUB: not_implemented("2e", "say whether there is no room");
    const Count tail = tail_.load(rt::memory_order_seq_cst);
    return head_.load(rt::memory_order_seq_cst) == static_cast<Count>(tail - lap_);
    // END SOLUTION
  }

  std::size_t capacity() const noexcept { return capacity_; }

  // BEGIN SOLUTION(2e)
  // STUB: PATINA_UNSAFE_SEND(Ring, true);  // whatever T is?
  // STUB: PATINA_UNSAFE_SYNC(Ring, true);
  PATINA_UNSAFE_SEND(Ring, Send<T>);  // values go through a ring, and nobody reads them inside
  PATINA_UNSAFE_SYNC(Ring, Send<T>);
  // END SOLUTION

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

  // BEGIN SOLUTION(2e)
  // STUB:
  std::size_t index(Count position) const noexcept {
    return static_cast<std::size_t>(position & static_cast<Count>(lap_ - 1));
  }
  Place& place(Count position) const noexcept { return places_[index(position)]; }

  Count after(Count position) const noexcept {
    if (index(position) + 1 < capacity_) return static_cast<Count>(position + 1);
    return static_cast<Count>((position & ~static_cast<Count>(lap_ - 1)) + lap_);
  }

  // Release: the value is complete before the stamp announces it. (Mutant 2e-publishes-relaxed.)
  static void fill(Place& slot, Count tail, T&& value) noexcept {
    slot.room.with_mut([&](Room& room) {
      std::construct_at(std::addressof(room.value), std::move(value));
    });
    slot.stamp.store(static_cast<Count>(tail + 1), rt::memory_order_release);
  }

  // Release: the value was moved out before the stamp announces a free place. (Mutant
  // 2e-frees-relaxed.)
  std::optional<T> take(Place& slot, Count head) noexcept {
    std::optional<T> value;
    slot.room.with_mut([&](Room& room) {
      value.emplace(std::move(room.value));
      std::destroy_at(std::addressof(room.value));
    });
    slot.stamp.store(static_cast<Count>(head + lap_), rt::memory_order_release);
    return value;
  }
  // END SOLUTION

  const std::size_t capacity_;
  Count lap_ = 0;
  std::unique_ptr<Place[]> places_;
  // Producers write one of them, and consumers the other, so each has its own cache line.
  alignas(64) rt::atomic<Count> head_{0};
  alignas(64) rt::atomic<Count> tail_{0};
};

}  // namespace patina
