// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A line of tasks that wait for their turn: first come, first served. A task may leave from the
// middle.
//
// Interface:
//   Turn                  one waiting task: its Waker, and whether its turn has come
//   WaitList<Turn> list   push(turn) at the end, pop() -> Turn* or null, remove(turn), is_empty()
//
// Invariants: a turn is in at most one list. The list does not own it: the waiting task does, and
// removes it from the list before the task goes.
// Thread rule: none of its own; a lock around it.
#pragma once

#include <patina/async/frame_pool.hpp>
#include <patina/async/waker.hpp>
#include <patina/base/assert.hpp>

namespace patina {

template <class Item>
struct WaitLink {
  Item* wait_previous = nullptr;
  Item* wait_next = nullptr;
};

template <class Item>
class WaitList {
 public:
  bool is_empty() const noexcept { return first_ == nullptr; }
  void push(Item& item) noexcept {
    item.wait_previous = last_;
    item.wait_next = nullptr;
    (last_ == nullptr ? first_ : last_->wait_next) = &item;
    last_ = &item;
  }
  Item* pop() noexcept {
    Item* const item = first_;
    if (item != nullptr) remove(*item);
    return item;
  }
  // REQUIRES: `item` is in this list.
  void remove(Item& item) noexcept {
    Item*& link = item.wait_previous == nullptr ? first_ : item.wait_previous->wait_next;
    PATINA_ASSERT(link == &item,
                  "what is removed from a WaitList is still in it (read has_come under the lock)");
    link = item.wait_next;
    (item.wait_next == nullptr ? last_ : item.wait_next->wait_previous) = item.wait_previous;
  }

 private:
  Item* first_ = nullptr;
  Item* last_ = nullptr;
};

// The lock that guards the list also guards its turns.
struct Turn : WaitLink<Turn>, PooledFrame {
  Waker waker;
  bool has_come = false;  // then it is no longer in the list
};

}  // namespace patina
