// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4g, hidden: wait-for graphs and wait queues that are generated from a random seed.
#include <testkit/catch.hpp>

#include <patina/base/random.hpp>
#include <patina/mvcc/deadlocks.hpp>
#include <patina/mvcc/wait_queue.hpp>
#include <testkit/mvcc/print.hpp>

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using namespace patina::mvcc;
using Wait = Hold::Wait;

namespace {

// Does the wait-for graph have a path from `from` to `to`? An edge goes from a waiter to a holder.
bool leads(const std::vector<Wait>& waits, Timestamp from, Timestamp to) {
  std::set<Timestamp> reached = {from};
  for (std::size_t i = 0; i < waits.size(); ++i)
    for (const Wait& wait : waits)
      if (reached.contains(wait.waiter)) reached.insert(wait.holder);
  return reached.contains(to);
}

void check_cycle(const std::vector<Wait>& cycle, const std::vector<Wait>& waits, const Wait& last) {
  check(cycle.front() == last, "the cycle begins with the wait that closes it");
  std::set<Timestamp> waiters;
  for (std::size_t i = 0; i < cycle.size(); ++i) {
    const Wait& next = cycle[(i + 1) % cycle.size()];
    check(cycle[i].holder == next.waiter, "each holder in the cycle is the next waiter");
    check(waiters.insert(cycle[i].waiter).second, "each transaction is in the cycle once");
    check(i == 0 || std::find(waits.begin(), waits.end(), cycle[i]) != waits.end(),
          "each wait in the cycle exists");
  }
}

}  // namespace

TEST_CASE("4g.h01 A circle is found exactly where there is one, in waits out of a seed",
          "[4g.h01]") {
  patina::base::Random random(testkit::seed());
  int circles = 0;
  for (int round = 0; round < 100; ++round) {
    Deadlocks deadlocks;
    std::vector<Wait> waits;
    for (int i = 0; i < 25; ++i) {
      const Wait wait{Timestamp{random.below(12)}, Timestamp{random.below(12)},
                      "k" + std::to_string(100 * round + i)};
      if (wait.waiter == wait.holder) continue;
      std::string graph;
      for (const Wait& each : waits)
        graph += " " + to_string(each.waiter) + "->" + to_string(each.holder);
      testkit::step(to_string(wait.waiter) + " waits for " + to_string(wait.holder) +
                    ", after these waits:" + graph);
      const std::vector<Wait> cycle = deadlocks.wait(wait);
      check(cycle.empty() == !leads(waits, wait.holder, wait.waiter),
            cycle.empty() ? "the circle is found" : "no circle is found, because there is none");
      if (cycle.empty()) waits.push_back(wait);
      if (!cycle.empty()) check_cycle(cycle, waits, wait), ++circles;
      if (waits.empty() || !random.chance(1, 4)) continue;
      const std::size_t ended = random.below(waits.size());
      deadlocks.stop(waits[ended].waiter, waits[ended].key);
      waits.erase(waits.begin() + static_cast<std::ptrdiff_t>(ended));
    }
  }
  CHECK(circles > 50);
}

TEST_CASE("4g.h06 Places in a long line come to be first in their order, whoever leaves",
          "[4g.h06]") {
  step("50 places enter a line, and leave it in random order");
  patina::base::Random random(testkit::seed());
  WaitQueue queue;
  std::vector<std::pair<int, WaitPlace>> line;
  for (int i = 0; i < 50; ++i) line.emplace_back(i, queue.enter("k", Timestamp{100u + i}));
  while (!line.empty()) {
    REQUIRE(queue.first("k") == Timestamp{100u + line.front().first});
    for (std::size_t i = 0; i < line.size(); ++i) REQUIRE(line[i].second.is_first() == (i == 0));
    line.erase(line.begin() + static_cast<std::ptrdiff_t>(random.below(line.size())));
  }
  CHECK(queue.is_empty());
}
