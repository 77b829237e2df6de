// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a red run of lab 04's simulated clients tells, from which ./grade show draws its lanes.
#include <testkit/mvcc/client_world.hpp>
#include <testkit/sim/run.hpp>

#include <patina/mvcc/transaction.hpp>

#include <catch2/catch.hpp>

#include <string>

#include <grader/testkit/tests/sim/record_catcher.hpp>

namespace {

using namespace testkit;
using namespace testkit::mvcc;

// x and y live in two places: their transaction locks them first, and commits them later.
patina::Task<> put_both(Client& client) {
  auto begun = co_await patina::mvcc::Transaction::begin(client.service, client.options);
  begun->put("x", "1");
  begun->put("y", "2");
  static_cast<void>(co_await begun->commit());
}

}  // namespace

TEST_CASE("client world: a red run tells transactions, and the locks and versions of each key") {
  const tests::Caught caught = tests::records_of("PATINA1 n 80 x 7\nunshrunk\n", [] {
    sim::simulate([](sim::Run& run) {
      ClientWorld world(run, direct_store());
      static_cast<void>(world.does(world.add_client(), put_both));
      run.fail("toy.rule", "all is told");
    });
  });
  const std::string told = caught.moments();
  CHECK(told.find("\"lane\":\"transaction=@") != told.npos);
  CHECK(told.find("key x=locked by @") != told.npos);
  CHECK(told.find(": put 1; key y=locked by @") != told.npos);
  CHECK(told.find("key x=put 1 @") != told.npos);
}
