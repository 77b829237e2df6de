// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4d: requests of several clients and of those who meet their locks, lost, repeated and delayed.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/disorder.hpp>

#include <patina/base/random.hpp>

#include <cstdint>

using testkit::step;
using testkit::mvcc::Disorder;

TEST_CASE(
    "4d.20 A transaction is committed on all keys or on none, in whatever order requests "
    "arrive",
    "[4d.20]") {
  patina::base::Random random(testkit::seed());
  int committed = 0;
  for (const std::uint64_t step_ms_max : {1u, 100u, 900u}) {
    step("40 times 80 events, up to " + std::to_string(step_ms_max) +
         " ms apart; locks live 1000 ms");
    for (int round = 0; round < 40; ++round) {
      Disorder disorder(random, {3, {"a", "b", "c"}, 1000, step_ms_max});
      disorder.run(80);
      disorder.judge();
      if (testkit::broken_rules() > 0) return;
      committed += disorder.committed();
    }
  }
  step("count the transactions that were committed: living ones are not rolled back");
  CHECK_ABOUT("mvcc.time-to-live", committed > 50);
}
