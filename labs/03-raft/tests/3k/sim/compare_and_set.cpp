// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3k: simulations whose clients use compare-and-set as well as get and put. Every run checks
// linearizability and progress.
#include <testkit/catch.hpp>
#include <testkit/store/faults.hpp>

using namespace testkit::store;

TEST_CASE("3k.09 A cas is linearizable when nothing fails", "[3k.09]") {
  if (simulate_store(10, with_cas, busy_clients).has_failed) return;
  simulate_store(2, unusual_with_cas, busy_clients);
}

TEST_CASE("3k.10 A cas is carried out once, however often it is repeated", "[3k.10]") {
  simulate_store(10, with_cas, lossy_network);
}

TEST_CASE("3k.11 A cas is available while any minority is down", "[3k.11]") {
  simulate_store(10, with_cas, minority_down);
}

TEST_CASE("3k.12 A cas is linearizable across partitions", "[3k.12]") {
  simulate_store(10, with_cas, partitions);
}

TEST_CASE("3k.13 A cas is durable when all nodes lose power", "[3k.13]") {
  if (simulate_store(40, with_cas, power_failures).has_failed) return;
  simulate_store(4, unusual_with_cas, power_failures);
}

TEST_CASE("3k.16 A cas is linearizable under a mix of faults", "[3k.16]") {
  simulate_store(10, with_cas, mixed_faults);
}
