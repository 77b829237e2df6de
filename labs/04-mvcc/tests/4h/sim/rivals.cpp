// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4h: clients that commit in one round, while requests get lost and clients die.
#include <testkit/catch.hpp>

#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/rivals.hpp>
#include <testkit/mvcc/subject_async.hpp>

#include <cstdint>
#include <memory>
#include <string>

using namespace testkit;

TEST_CASE("4h.21 Clients that commit in one round see no anomaly, whatever gets lost", "[4h.21]") {
  int committed = 0;
  for (std::uint64_t i = 0; i < 40; ++i) {
    step("four clients work, with seed " + std::to_string(testkit::seed() + i));
    const auto between = [](patina::mvcc::Service& wire, patina::Executor& executor) {
      return std::make_unique<subject::AsyncCommits>(wire, executor);
    };
    Rivals rivals(testkit::seed() + i, isolation::Level::strict_snapshot, between);
    rivals.run();
    committed += rivals.committed();
  }
  CHECK_ABOUT("client.progress", committed > 40);
}
