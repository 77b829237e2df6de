// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5k: three incidents in a simulated shop that runs on the whole cluster. Each incident runs with
// all five components that layers() returns, such as hedged reads and the read cache.
#include <patina/oncall/commit_retry.hpp>
#include <patina/oncall/disk_retry.hpp>
#include <patina/oncall/hedged_reads.hpp>
#include <patina/oncall/pager.hpp>
#include <patina/oncall/read_cache.hpp>
#include <patina/oncall/sync_filter.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/shop_incidents.hpp>

namespace {

template <class Layer, class Interface, class... Parts>
std::unique_ptr<Interface> make_layer(Interface& next, Parts&... parts) {
  return std::make_unique<Layer>(next, parts...);
}

testkit::oncall::Layers layers() {
  using namespace patina::oncall;
  take_the_pager();
  return {make_layer<HedgedReads>, make_layer<CommitRetry>, make_layer<DiskRetry>,
          make_layer<ReadCache>, make_layer<SyncFilter>};
}

}  // namespace

TEST_CASE("5k.01 In rush hour, customers see their own carts", "[5k.01]") {
  testkit::oncall::expect_resolved(layers(), 1);
}

TEST_CASE("5k.02 The first incident does not return, with other seeds and faults", "[5k.02]") {
  testkit::oncall::expect_closed(layers(), 1);
}

TEST_CASE("5k.03 When tickets go on sale, each seat is sold once", "[5k.03]") {
  testkit::oncall::expect_resolved(layers(), 2);
}

TEST_CASE("5k.04 The second incident does not return, with other seeds and faults", "[5k.04]") {
  testkit::oncall::expect_closed(layers(), 2);
}

TEST_CASE("5k.05 After a power failure, the shop comes back with all carts", "[5k.05]") {
  testkit::oncall::expect_resolved(layers(), 3);
}

TEST_CASE("5k.06 The third incident does not return, with other seeds and faults", "[5k.06]") {
  testkit::oncall::expect_closed(layers(), 3);
}

TEST_CASE("5k.07 All gains stay when everything happens on one day", "[5k.07]") {
  testkit::oncall::expect_quiet_shift(layers());
}
