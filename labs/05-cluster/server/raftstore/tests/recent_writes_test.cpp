// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks that a prewrite on a PrewriteView gives the same result as on all rows.
#include <patina/base/random.hpp>
#include <patina/mvcc/execute.hpp>
#include <server/raftstore/recent_writes.hpp>
#include <testkit/catch.hpp>

#include <cstdint>
#include <string>

namespace {

namespace mvcc = patina::mvcc;
using mvcc::Timestamp;
using patina::cluster::PrewriteView;
using patina::cluster::RecentWrites;

// Returns a random request of a recent transaction, possibly a duplicate of an earlier request. The
// keys depend only on the start timestamp.
mvcc::Request late_request(patina::base::Random& random, std::uint64_t now) {
  const Timestamp start{now - 2 * random.below(6)};
  const std::string first = "a" + std::to_string(start.value() % 7);
  const std::string second = "b" + std::to_string(start.value() % 11);
  if (random.chance(1, 8)) return mvcc::Rollback{start, {first, second}};
  if (random.chance(1, 3)) return mvcc::Commit{start, Timestamp{now + 1}, {first, second}};
  const auto put = mvcc::LockKind::put;
  return mvcc::Prewrite{start, first, {{put, first, "1"}, {put, second, "2"}}, 0, now % 3 != 0};
}

}  // namespace

TEST_CASE("A prewrite ends the same without the records that it ignores, across new leaders") {
  int conflicts = 0;
  int writes = 0;
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    patina::base::Random random(seed);
    patina::storage::MemoryEngine engine;
    RecentWrites recent;
    for (std::uint64_t now = 100; now < 300; now += 2) {
      if (random.chance(1, 20)) (recent = {}).raise_floor(Timestamp{now});
      const mvcc::Request request = late_request(random, now);
      const auto view = engine.view();
      const mvcc::Done done = mvcc::execute(*view, request, Timestamp{now});
      if (const auto* const prewrite = std::get_if<mvcc::Prewrite>(&request)) {
        const PrewriteView narrow(*view, *prewrite, recent);
        const mvcc::Done again = mvcc::execute(narrow, request, Timestamp{now});
        REQUIRE((again.answer == done.answer && again.batch == done.batch));
        conflicts += std::get<mvcc::Prewrite::Answer>(done.answer).conflict ? 1 : 0;
        writes += done.batch.is_empty() ? 0 : 1;
      }
      recent.note(done.batch);
      REQUIRE(engine.write(done.batch));
    }
  }
  CHECK(conflicts > 50);
  CHECK(writes > 50);
}

TEST_CASE("Only a key that was written since a transaction began needs a search") {
  RecentWrites recent;
  CHECK(recent.may_have("key", Timestamp{20}));
  recent.raise_floor(Timestamp{10});
  CHECK(recent.may_have("key", Timestamp{10}));
  CHECK_FALSE(recent.may_have("key", Timestamp{20}));
  const patina::storage::MemoryEngine engine;
  recent.note(mvcc::execute(*engine.view(), mvcc::Rollback{Timestamp{20}, {"key"}}, {}).batch);
  CHECK(recent.may_have("key", Timestamp{20}));
  CHECK_FALSE(recent.may_have("key", Timestamp{22}));
  CHECK_FALSE(recent.may_have("other", Timestamp{20}));
}
