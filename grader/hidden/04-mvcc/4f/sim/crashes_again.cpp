// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4f, hidden: crashes between any two events, and more clients.
#include <testkit/catch.hpp>

#include <testkit/mvcc/crash_points.hpp>
#include <testkit/mvcc/latched_store.hpp>

using namespace testkit;
using namespace testkit::mvcc;

TEST_CASE("4f.h05 A crash between any two events takes nothing that was acknowledged", "[4f.h05]") {
  step("a client, and then the store, crashes after each event in turn");
  for (const Victim victim : {Victim::first_client, Victim::store})
    CHECK(crash_everywhere(latched_store(), victim, CrashAt::event) > 20);
}

TEST_CASE("4f.h06 Eight clients of a store that fails see no anomaly", "[4f.h06]") {
  sim::simulate(sim::seeds(20), [](sim::Run& run) {
    CampaignOptions options;
    options.clients = 8;
    options.world.places = run.seed() % 2 == 0 ? 1 : 3;
    campaign(run, latched_store(), options);
  });
}
