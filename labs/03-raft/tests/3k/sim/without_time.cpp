// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3k: safety must not depend on timing. In these tests, any message, timer or crash may come next.
#include <testkit/catch.hpp>
#include <testkit/store/search.hpp>

using namespace testkit::store;

TEST_CASE("3k.06 Get and put on three nodes are linearizable in any order of events", "[3k.06]") {
  search_store({.has_cas = false, .nodes = 3, .walks_per_seed = 100});
}

TEST_CASE("3k.07 Get and put on five nodes are linearizable in any order of events", "[3k.07]") {
  search_store({.has_cas = false, .nodes = 5, .walks_per_seed = 60});
}

TEST_CASE("3k.14 A cas on three nodes is linearizable in any order of events", "[3k.14]") {
  search_store({.has_cas = true, .nodes = 3, .walks_per_seed = 400});
}

TEST_CASE("3k.15 A cas on five nodes is linearizable in any order of events", "[3k.15]") {
  search_store({.has_cas = true, .nodes = 5, .walks_per_seed = 300});
}
