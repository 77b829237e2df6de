// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4e, hidden: other schedules, more clients, and keys in one place or in many.
#include <testkit/catch.hpp>

#include <testkit/mvcc/crash_points.hpp>
#include <testkit/mvcc/schedule.hpp>

using namespace testkit;
using namespace testkit::mvcc;

TEST_CASE("4e.h05 G2 with two edges: a reader between two writers sees one of them (Fekete)",
          "[4e.h05]") {
  play_everywhere(direct_store(), {{1, "scan", "x=10 y=20"},
                                   {2, "get y", "20"},
                                   {2, "put y 25"},
                                   {2, "commit", "committed"},
                                   {3, "scan", "x=10 y=25"},
                                   {3, "commit", "committed"},
                                   {1, "put x 0"},
                                   {1, "commit", "committed"},
                                   {4, "scan", "x=0 y=25"}});
}

TEST_CASE("4e.h06 Two transactions that change the same rows by what they have found do not both",
          "[4e.h06]") {
  play_everywhere(direct_store(), {{1, "turn 20 21"},
                                   {2, "turn 20 22"},
                                   {2, "turn 10 12"},
                                   {2, "commit", "committed"},
                                   {1, "scan", "x=10 y=21"},
                                   {1, "commit", "conflict"},
                                   {3, "scan", "x=12 y=22"}});
}

TEST_CASE(
    "4e.h07 A crash of the store at any write of its disk takes nothing that was acknowledged",
    "[4e.h07]") {
  step("the store crashes in each write in turn");
  CHECK(crash_everywhere(direct_store(), Victim::store, CrashAt::write) > 10);
}

TEST_CASE("4e.h08 Eight clients of keys in many places see no anomaly, whatever fails",
          "[4e.h08]") {
  sim::simulate(sim::seeds(15), [](sim::Run& run) {
    CampaignOptions options;
    options.clients = 8;
    options.world.places = 5;
    campaign(run, direct_store(), options);
  });
}

TEST_CASE(
    "4e.h09 Where one request commits a transaction, nothing is lost or seen too early either",
    "[4e.h09]") {
  sim::simulate(sim::seeds(25), [](sim::Run& run) {
    CampaignOptions options;
    options.world.places = 1;
    campaign(run, direct_store(), options);
  });
}
