// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 5b in this file. Give each test a unique title and a unique tag, such as
// [5b.my7] or [5b.my-idea].
//
// These are pure functions, so a test needs only a Region: its group, its keys and its epoch. A
// range includes its first key and excludes its end. Try the keys at both boundaries.
#include <testkit/catch.hpp>
#include <testkit/cluster/print.hpp>

#include <patina/cluster/regions.hpp>

using namespace patina::cluster;

TEST_CASE("A region serves only requests of its own epoch", "[5b.my1]") {
  const Region region{GroupId{3}, {"f", "p"}, Epoch{4}};
  CHECK_FALSE(refusal(region, Epoch{4}, only("g")).has_value());
  CHECK(refusal(region, Epoch{3}, only("g")).has_value());
  CHECK(refusal(region, Epoch{5}, only("g")).has_value());
}

TEST_CASE("A region splits only between its borders", "[5b.my2]") {
  const Region region{GroupId{3}, {"f", "p"}, Epoch{4}};
  CHECK(divide(region, "k", GroupId{9}).has_value());
  CHECK_FALSE(divide(region, "f", GroupId{9}).has_value());
  CHECK_FALSE(divide(region, "z", GroupId{9}).has_value());
}
