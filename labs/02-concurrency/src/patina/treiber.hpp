// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 2e: TreiberStack<T>, a stack for many threads: one pointer to the top, and a
// compare-exchange.
//
// Interface:
//   TreiberStack<T> stack
//   stack.push(value)
//   stack.pop()             the value that was pushed last, or nothing if there was none
//   stack.is_empty()
//
// Contract:
//   - every value that was pushed is popped once, or destroyed with the stack; after the pop, only
//     the caller has it, whenever its node is freed;
//   - everything that a thread did before a push happens before everything that another thread does
//     after its pop of this value;
//   - there is one order of all calls in which each pop takes the value that was pushed last, or
//     finds nothing;
//   - a node is freed as soon as no other thread can be reading it, and not only at the end of the
//     stack. So the memory is bounded by the values in the stack and those that were popped
//     recently.
// If a move constructor of T throws, the only promise is that no freed memory is used.
//
// Epochs decides when a node may be freed (patina/epoch_given.hpp): pin(), guard.defer(f). You need
// not use it: if you reuse nodes safely, they need not be freed.
// Cost: amortised O(1) for each call, if no other thread interferes.
// Thread rule: any thread may call every function except the constructor and the destructor. A
// TreiberStack is Send and Sync iff T is Send.
// See also: R. Kent Treiber, Systems Programming: Coping with Parallelism (IBM RJ 5118, 1986).
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/epoch_given.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/rt/cell.hpp>
#include <patina/send.hpp>

#include <memory>
#include <optional>
#include <type_traits>
#include <utility>

namespace patina {

template <class T, class Epochs = GivenEpochs>
class TreiberStack {
 public:
  TreiberStack() = default;
  TreiberStack(const TreiberStack&) = delete;
  TreiberStack& operator=(const TreiberStack&) = delete;

  // Destroys the remaining values in a loop, because a recursion could overflow the stack.
  ~TreiberStack() {
  }

  void push(T value) {
    static_cast<void>(value);
    not_implemented("2e", "put a node on top whose next is what was on top");
  }

  [[nodiscard]] std::optional<T> pop() {
    not_implemented("2e", "take the node off the top, and its value; give it back safely");
  }

  bool is_empty() const noexcept {
    not_implemented("2e", "say whether there is a top");
  }

  PATINA_UNSAFE_SEND(TreiberStack, true);  // whatever T is?
  PATINA_UNSAFE_SYNC(TreiberStack, true);

 private:
  union Room {
    explicit Room(T&& from) : value(std::move(from)) {}
    ~Room() {}
    T value;  // destroyed explicitly by the pop: its node lives longer
  };
  struct Node {
    explicit Node(T&& value) : room(std::move(value)) {}
    rt::cell<Room> room;
    rt::cell<Node*> next{nullptr};
  };


  Epochs epochs_;
  rt::atomic<Node*> top_{nullptr};
};

}  // namespace patina
