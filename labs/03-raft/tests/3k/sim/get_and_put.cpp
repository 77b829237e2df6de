// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3k: clients that only get and put. Every run checks linearizability and progress.
#include <testkit/catch.hpp>
#include <testkit/store/faults.hpp>

using namespace testkit::store;

TEST_CASE("3k.01 Get and put are linearizable when nothing fails", "[3k.01]") {
  if (simulate_store(10, get_and_put, busy_clients).has_failed) return;
  simulate_store(2, unusual_get_and_put, busy_clients);
}

TEST_CASE("3k.02 Get and put are linearizable on a lossy network", "[3k.02]") {
  simulate_store(10, get_and_put, lossy_network);
}

TEST_CASE("3k.03 Get and put are available while any minority is down", "[3k.03]") {
  simulate_store(10, get_and_put, minority_down);
}

TEST_CASE("3k.04 Get and put are linearizable across partitions", "[3k.04]") {
  simulate_store(10, get_and_put, partitions);
}

TEST_CASE("3k.05 Get and put are durable when all nodes lose power", "[3k.05]") {
  if (simulate_store(40, get_and_put, power_failures).has_failed) return;
  simulate_store(4, unusual_get_and_put, power_failures);
}

TEST_CASE("3k.08 Get and put are linearizable under a mix of faults", "[3k.08]") {
  simulate_store(10, get_and_put, mixed_faults);
}
