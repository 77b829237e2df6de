// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3k: what a request costs, counted in the simulator. Each test prints all four figures.
#include <testkit/catch.hpp>
#include <testkit/store/faults.hpp>

#include <algorithm>
#include <cstdio>

using namespace testkit::store;

namespace {

constexpr Costs budget{.messages = 1.8, .bytes = 1200, .syncs = 1.3, .p99_ms = 33};

// Each measurement ends with power failures. Otherwise a store could meet the budgets by not
// persisting its data.
Costs worst_costs() {
  Costs worst;
  const Workload load{.has_cas = true, .clients = 16, .keys = 16, .nodes = 3};
  simulate_store(2, load, [&](Deployment& store) {
    const Costs costs = store.measure();
    for (const auto cost : {&Costs::messages, &Costs::bytes, &Costs::syncs, &Costs::p99_ms})
      worst.*cost = std::max(worst.*cost, costs.*cost);
    power_failures(store);
  });
  std::printf("Per request: %.2f messages, %.0f bytes, %.2f syncs. p99: %.1f ms.\n", worst.messages,
              worst.bytes, worst.syncs, worst.p99_ms);
  return worst;
}

}  // namespace

TEST_CASE("3k.17 A request stays within the budgets of messages and bytes", "[3k.17]") {
  const Costs costs = worst_costs();
  CHECK(costs.messages <= budget.messages);
  CHECK(costs.bytes <= budget.bytes);
}

TEST_CASE("3k.18 A request stays within the budget of syncs", "[3k.18]") {
  const Costs costs = worst_costs();
  CHECK(costs.syncs <= budget.syncs);
}

TEST_CASE("3k.19 The p99 latency stays within its budget", "[3k.19]") {
  const Costs costs = worst_costs();
  CHECK(costs.p99_ms <= budget.p99_ms);
}
