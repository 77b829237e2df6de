// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4f: a store that serves many clients at once, and crashes. Its disk loses or tears what was not
// synced.
#include <testkit/catch.hpp>

#include <testkit/mvcc/crash_points.hpp>
#include <testkit/mvcc/latched_store.hpp>

using namespace testkit;
using namespace testkit::mvcc;

TEST_CASE(
    "4f.21 A store that crashes in the middle of any write keeps everything that it has "
    "acknowledged",
    "[4f.21]") {
  step("the store crashes in each write in turn");
  CHECK(crash_everywhere(latched_store(), Victim::store, CrashAt::write) > 10);
}

TEST_CASE("4f.22 A store that crashes before any sync keeps everything that it has acknowledged",
          "[4f.22]") {
  step("the store crashes before each sync in turn");
  CHECK(crash_everywhere(latched_store(), Victim::store, CrashAt::sync) > 5);
}

TEST_CASE(
    "4f.23 A store that serves many clients under any faults shows no anomaly, and loses no "
    "acknowledged write",
    "[4f.23]") {
  sim::simulate(sim::seeds(40), [](sim::Run& run) { campaign(run, latched_store()); });
}
