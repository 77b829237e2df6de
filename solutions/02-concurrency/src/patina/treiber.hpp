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
    // BEGIN SOLUTION(2e)
    // STUB:
    Node* node = top_.load(rt::memory_order_relaxed);
    while (node != nullptr) {
      Node* const next = node->next.get();
      node->room.with_mut([](Room& room) { std::destroy_at(std::addressof(room.value)); });
      delete node;
      node = next;
    }
    // END SOLUTION
  }

  void push(T value) {
    // BEGIN SOLUTION(2e)
    // STUB: static_cast<void>(value);
    // STUB: not_implemented("2e", "put a node on top whose next is what was on top");
    auto* const node = new Node(std::move(value));
    Node* top = top_.load(rt::memory_order_relaxed);
    // Release: value and next are complete before another thread finds the node. (Mutant
    // 2e-push-is-relaxed.) No pin is needed: a push does not read the old top, and a new node at
    // the same address does no harm. A failed try updates `next`. (Mutant 2e-keeps-an-old-next.)
    do {
      node->next.set(top);
    } while (!top_.compare_exchange_weak(top, node, rt::memory_order_release,
                                         rt::memory_order_relaxed));
    // END SOLUTION
  }

  [[nodiscard]] std::optional<T> pop() {
    // BEGIN SOLUTION(2e)
    // STUB: not_implemented("2e", "take the node off the top, and its value; give it back safely");
    // Pin before reading the top. From then on, no node that this thread may see is freed, so no
    // new node can have the same address during the comparison. (Mutants 2e-pins-late,
    // 2e-unpins-early.)
    auto guard = epochs_.pin();
    // Acquire, also after a failed try, because `next` is read. (Mutant 2e-pop-is-relaxed.)
    Node* top = top_.load(rt::memory_order_acquire);
    while (top != nullptr) {
      // Taking a node off needs no release: the nodes below were published by their own pushes, and
      // every later change continues their release sequences.
      if (top_.compare_exchange_weak(top, top->next.get(), rt::memory_order_acquire)) {
        return take(top, guard);
      }
    }
    return std::nullopt;
    // END SOLUTION
  }

  bool is_empty() const noexcept {
    // BEGIN SOLUTION(2e)
    // STUB: not_implemented("2e", "say whether there is a top");
    return top_.load(rt::memory_order_relaxed) == nullptr;
    // END SOLUTION
  }

  // BEGIN SOLUTION(2e)
  // STUB: PATINA_UNSAFE_SEND(TreiberStack, true);  // whatever T is?
  // STUB: PATINA_UNSAFE_SYNC(TreiberStack, true);
  PATINA_UNSAFE_SEND(TreiberStack, Send<T>);
  PATINA_UNSAFE_SYNC(TreiberStack, Send<T>);
  // END SOLUTION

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

  // BEGIN SOLUTION(2e)
  // STUB:
  // The node is off the stack. Only this thread may use the value, but other threads may still read
  // the rest of the node. (Mutants 2e-frees-at-once, 2e-value-dies-twice, 2e-never-frees.)
  template <class Guard>
  std::optional<T> take(Node* node, Guard& guard) {
    std::optional<T> value;
    node->room.with_mut([&](Room& room) {
      value.emplace(std::move(room.value));
      std::destroy_at(std::addressof(room.value));
    });
    guard.defer([node] { delete node; });
    return value;
  }
  // END SOLUTION

  Epochs epochs_;
  rt::atomic<Node*> top_{nullptr};
};

}  // namespace patina
