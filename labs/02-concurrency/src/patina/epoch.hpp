// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 2j: Collector, epochs without a lock. A pinned thread delays the freeing of memory, but no
// other thread.
//
// Interface (that of GivenEpochs, and two functions more):
//   Collector collector;
//   auto guard = collector.pin();         from now on, nothing that I can reach is freed
//   guard.defer([node] { delete node; })  call this once nobody can be reading `node` any more
//   guard.repin()                         drops and pins again: earlier pointers are invalid
//   guard.flush()                         hands over this guard's calls, and makes due ones
//
// Contract:
//   - each deferred call is made once: when every guard that existed at the time of defer was
//     dropped or repinned, or when the Collector is destroyed. Before the call of defer, the node
//     was removed from the data structure;
//   - everything that a thread did before it dropped its guard happens before the calls that waited
//     for this guard;
//   - flush() hands over the deferred calls, and this also happens by itself from time to time:
//     while guards come and go, fewer than 1000 deferred calls wait. flush() never waits for a
//     thread: if a thread stays pinned for long, few calls are due. The bound of 1000 holds for up
//     to four guards at a time, since each guard may keep some calls of its own;
//   - guards may be nested in one thread, and a deferred call may pin, defer and flush again.
//
// How: the epoch is a number that only grows. Each guard stores the epoch that it has seen. The
// epoch advances when every existing guard has seen the current one. So each guard is in the
// current epoch or in the previous one, and nobody can reach garbage of epoch E in epoch E + 2.
// Thread rule: any thread may pin; a guard stays in its thread. The Collector outlives its guards.
// See also: Keir Fraser, Practical Lock-Freedom (2004), section 5.2.3; crossbeam-epoch,
// internal.rs.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/base/not_implemented.hpp>
#include <patina/deferred.hpp>
#include <patina/rt/atomic.hpp>
#include <patina/rt/cell.hpp>

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace patina {

// How many calls a bag holds before it is sealed and handed over. In the explorer each call is
// handed over at once: in a bag that is never full, the search could not find memory that is freed
// too early.
#ifdef PATINA_EXPLORE
inline constexpr std::size_t bag_calls_max = 1;
#else
inline constexpr std::size_t bag_calls_max = 64;
#endif

class Collector {
  struct Record;

 public:
  class Guard {
   public:
    Guard(const Guard&) = delete;
    Guard& operator=(const Guard&) = delete;
    // You write this destructor. It marks this guard's record as free.
    ~Guard() {
    }

    template <class F>
    void defer(F f) {
      static_cast<void>(f);
      not_implemented("2j", "put the call into a bag, and hand over a full one");
    }

    void repin() {
      not_implemented("2j", "write down the epoch of now, if it is another one");
    }

    void flush() {
      not_implemented("2j", "seal the open bag, and call what nobody can reach any more");
    }

   private:
    friend class Collector;
    Guard(Collector& collector, Record& record) : collector_(collector), record_(record) {}

    Collector& collector_;
    Record& record_;
  };

  Collector() = default;
  Collector(const Collector&) = delete;
  Collector& operator=(const Collector&) = delete;

  // REQUIRES: no guard lives (asserts). Makes all deferred calls that are left.
  // You write this destructor. It also deletes the records and the bags.
  ~Collector() {
  }

  [[nodiscard]] Guard pin() {
    not_implemented("2j", "write down, where all can see it, in which epoch you pin");
  }

 private:
  // A record belongs to one guard while that guard lives. Then the next guard takes it over, with
  // its bag. Records live as long as the Collector, so nobody has to protect *them*.
  struct Record {
    rt::atomic<std::uint64_t> state;  // 0: free; otherwise twice its guard's epoch, plus 1
    rt::cell<std::vector<Deferred>> open;
    Record* next = nullptr;

    explicit Record(std::uint64_t first_state) : state(first_state) {}
  };
  // A sealed bag, with the epoch in which it was sealed.
  struct Bag {
    std::vector<Deferred> calls;
    std::uint64_t epoch = 0;
    Bag* next = nullptr;
  };

  // Given: pushes onto a list. Nodes are only ever taken all at once, so there is no ABA problem.
  template <class Node>
  static void push(rt::atomic<Node*>& list, Node* node) {
    Node* first = list.load(rt::memory_order_relaxed);
    do {
      node->next = first;
    } while (!list.compare_exchange_weak(first, node, rt::memory_order_release,
                                         rt::memory_order_relaxed));
  }

  static void call(Bag* bag) {
    for (Deferred& deferred : bag->calls) deferred();
    delete bag;
  }

  static std::uint64_t pinned_at(std::uint64_t epoch) { return epoch << 1 | 1; }


  rt::atomic<std::uint64_t> epoch_{0};
  rt::atomic<Record*> records_{nullptr};
  rt::atomic<Bag*> bags_{nullptr};
};

}  // namespace patina
