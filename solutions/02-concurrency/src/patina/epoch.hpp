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
      // BEGIN SOLUTION(2j)
      // STUB:
      // Release: the reads under this guard happen before the memory is freed, and the writes to
      // the open bag before its next owner uses it. So dropping a guard is cheap.
      record_.state.store(0, rt::memory_order_release);
      // END SOLUTION
    }

    template <class F>
    void defer(F f) {
      // BEGIN SOLUTION(2j)
      // STUB: static_cast<void>(f);
      // STUB: not_implemented("2j", "put the call into a bag, and hand over a full one");
      const bool is_full = record_.open.with_mut([&](std::vector<Deferred>& open) {
        open.emplace_back(f);
        return open.size() >= bag_calls_max;
      });
      if (is_full) flush();
      // END SOLUTION
    }

    void repin() {
      // BEGIN SOLUTION(2j)
      // STUB: not_implemented("2j", "write down the epoch of now, if it is another one");
      // With its pinned bit. (Mutants 2j-repin-unpins, 2j-repin-without-a-fence.)
      const std::uint64_t now = pinned_at(collector_.epoch_.load(rt::memory_order_relaxed));
      if (record_.state.load(rt::memory_order_relaxed) == now) return;
      record_.state.store(now, rt::memory_order_release);
      rt::atomic_thread_fence(rt::memory_order_seq_cst);
      // END SOLUTION
    }

    void flush() {
      // BEGIN SOLUTION(2j)
      // STUB: not_implemented("2j", "seal the open bag, and call what nobody can reach any more");
      collector_.seal(record_);
      collector_.try_advance();
      collector_.collect();
      // END SOLUTION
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
    // BEGIN SOLUTION(2j)
    // STUB:
    for (Record* record = records_.load(); record != nullptr; record = record->next)
      PATINA_ASSERT(record->state.load() == 0, "a collector outlives its guards");
    while (call_all()) continue;  // a deferred call may defer again (mutant 2j-forgets-the-rest)
    // END SOLUTION
  }

  [[nodiscard]] Guard pin() {
    // BEGIN SOLUTION(2j)
    // STUB: not_implemented("2j", "write down, where all can see it, in which epoch you pin");
    // The epoch may already be over when it is stored; then others only wait longer. But it must be
    // visible before this thread reads anything, and only seq_cst orders a store before a later
    // load. This fence pairs with those in seal and try_advance. (Mutant 2j-pins-without-a-fence.)
    Record& record = claim(pinned_at(epoch_.load(rt::memory_order_relaxed)));
    rt::atomic_thread_fence(rt::memory_order_seq_cst);
    return Guard(*this, record);
    // END SOLUTION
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

  // BEGIN SOLUTION(2j)
  // STUB:
  // Acquire, for the release of the previous guard: it shows the open bag.
  Record& claim(std::uint64_t pinned) {
    for (Record* record = records_.load(rt::memory_order_acquire); record != nullptr;
         record = record->next) {
      std::uint64_t nobody = 0;
      if (record->state.load(rt::memory_order_relaxed) == 0 &&
          record->state.compare_exchange_strong(nobody, pinned, rt::memory_order_acquire,
                                                rt::memory_order_relaxed)) {
        return *record;
      }
    }
    auto* const made = new Record(pinned);
    push(records_, made);
    return *made;
  }

  // A bag gets the epoch that is current after all of its nodes were unlinked: a thread that pins
  // in a later epoch can't find them. This guard's own epoch may be one less, and then E + 2 would
  // be too early. Hence the fence. (Mutants 2j-seals-with-its-own-epoch, 2j-frees-after-one-epoch.)
  void seal(Record& record) {
    std::vector<Deferred> calls = record.open.with_mut(
        [](std::vector<Deferred>& open) { return std::exchange(open, {}); });
    if (calls.empty()) return;
    auto* const bag = new Bag{std::move(calls)};
    rt::atomic_thread_fence(rt::memory_order_seq_cst);
    bag->epoch = epoch_.load(rt::memory_order_relaxed);
    push(bags_, bag);
  }

  // Acquire on each state: the reads under dropped guards happen before the new epoch, and through
  // its release before the memory is freed. Compare-exchange, because this thread may be late, and
  // the epoch must never go back. (Mutant 2j-passes-a-straggler.)
  void try_advance() {
    std::uint64_t now = epoch_.load(rt::memory_order_relaxed);
    rt::atomic_thread_fence(rt::memory_order_seq_cst);
    for (Record* record = records_.load(rt::memory_order_acquire); record != nullptr;
         record = record->next) {
      const std::uint64_t state = record->state.load(rt::memory_order_acquire);
      if ((state & 1) != 0 && state != pinned_at(now)) return;
    }
    epoch_.compare_exchange_strong(now, now + 1, rt::memory_order_acq_rel,
                                   rt::memory_order_relaxed);
  }

  // Takes all bags at once, so that no other thread can free a bag that this one reads. Puts the
  // bags back that are not due yet.
  void collect() {
    Bag* bag = bags_.exchange(nullptr, rt::memory_order_acquire);
    const std::uint64_t now = epoch_.load(rt::memory_order_acquire);
    while (bag != nullptr) {
      Bag* const next = bag->next;
      if (now - bag->epoch >= 2)
        call(bag);
      else
        push(bags_, bag);
      bag = next;
    }
  }

  // For the destructor: returns true iff there was a call to make.
  bool call_all() {
    Record* record = records_.exchange(nullptr, rt::memory_order_acquire);
    Bag* bag = bags_.exchange(nullptr, rt::memory_order_acquire);
    if (record == nullptr && bag == nullptr) return false;
    while (record != nullptr) {
      for (Deferred& deferred : std::exchange(record->open.write(), {})) deferred();
      delete std::exchange(record, record->next);
    }
    while (bag != nullptr) call(std::exchange(bag, bag->next));
    return true;
  }
  // END SOLUTION

  rt::atomic<std::uint64_t> epoch_{0};
  rt::atomic<Record*> records_{nullptr};
  rt::atomic<Bag*> bags_{nullptr};
};

}  // namespace patina
