// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 4g, third part: Deadlocks, who finds out that transactions wait for each other in a circle.
//
// Interface:
//   deadlocks.wait({waiter, holder, key})   `waiter` is about to wait for `holder`. The cycle that
//                                           this would close; none: the wait is noted
//   deadlocks.pass_on(key, holder)          `holder` has the key now: all who wait for it wait for
//                                           this transaction
//   deadlocks.stop(waiter, key)             it does not wait for the key any more
//
// Contract:
//   - a cycle begins with the wait that would close it. Each holder in it is the next waiter, and
//     the last holder is the first waiter. It tells no wait that does not belong to the circle;
//   - a wait that would close a cycle is not noted: its transaction is told, and does not wait;
//   - a transaction may wait for several keys: a request may stay in line when its answer was lost.
//     It may also ask twice for one key, even naming two holders. Both waits count, and one stop()
//     ends both waits. If the second is refused, the first may stay or go;
//   - a transaction that would wait for itself closes a cycle of one wait;
//   - pass_on() may leave a cycle among the noted waits. wait() ends all the same. The new
//     holder's own wait for the key may stay or go: it is stopped before the key passes on again.
// Advice: visit each transaction once. A search that follows every path may take exponential time.
// Thread rule: one thread.
// See also: TiKV's server/lock_manager/deadlock.rs.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/mvcc/requests.hpp>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

namespace patina::mvcc {

class Deadlocks {
 public:
  using Wait = Hold::Wait;

  std::vector<Wait> wait(const Wait& wait) {
    // BEGIN SOLUTION(4g)
    // STUB: static_cast<void>(wait);
    // STUB: not_implemented("4g", "follow the waits from the holder: do they lead to the waiter?");
    std::vector<Wait> cycle = {wait};
    std::set<Timestamp> seen;
    if (wait.holder == wait.waiter || leads_to(wait.waiter, cycle, seen)) return cycle;
    waits_.push_back(wait);
    return {};
    // END SOLUTION
  }

  void pass_on(const std::string& key, Timestamp holder) {
    // BEGIN SOLUTION(4g)
    // STUB: static_cast<void>(key);
    // STUB: static_cast<void>(holder);
    // STUB: not_implemented("4g", "let those who wait for the key wait for its new holder");
    for (Wait& wait : waits_)
      if (wait.key == key) wait.holder = holder;
    // END SOLUTION
  }

  void stop(Timestamp waiter, const std::string& key) {
    // BEGIN SOLUTION(4g)
    // STUB: static_cast<void>(waiter);
    // STUB: static_cast<void>(key);
    // STUB: not_implemented("4g", "forget the wait");
    std::erase_if(waits_,
                  [&](const Wait& wait) { return wait.waiter == waiter && wait.key == key; });
    // END SOLUTION
  }

 private:
  // Helpers of your own go here.
  // BEGIN SOLUTION(4g)
  // STUB:
  // Adds waits to the path until its last holder is `target`. Each transaction is looked at once.
  bool leads_to(Timestamp target, std::vector<Wait>& path, std::set<Timestamp>& seen) const {
    const Timestamp from = path.back().holder;
    if (!seen.insert(from).second) return false;
    for (const Wait& wait : waits_) {
      if (wait.waiter != from) continue;
      path.push_back(wait);
      if (wait.holder == target || leads_to(target, path, seen)) return true;
      path.pop_back();
    }
    return false;
  }
  // END SOLUTION

  std::vector<Wait> waits_;  // one way to remember them
};

}  // namespace patina::mvcc
