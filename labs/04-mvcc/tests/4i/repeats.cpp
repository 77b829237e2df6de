// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4i: a transaction that reads a range twice, or has to ask about it many times.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject_serializable.hpp>

#include <string>
#include <variant>

using namespace testkit;
using namespace patina::mvcc;

namespace {

struct RereadWorld : TracedWorld {
  subject::Serializable service{wire};
  const Timestamp start = store.timestamp_now();

  void scan_up_to(const std::string& end) {
    step("the transaction scans [a, " + end + ")");
    REQUIRE(run(ask(service, Scan{"a", end, start, 100, false, {}})).has_value());
  }

  // Its primary key is outside of the range.
  Prewrite write_of_other(const std::string& key, bool is_whole) {
    const std::string primary = "z" + key;
    return {store.timestamp_now(),
            primary,
            {{LockKind::put, key, "1"}, {LockKind::put, primary, "1"}},
            60'000,
            is_whole};
  }

  Commit::Outcome commit() {
    step("the transaction writes w, and commits");
    const Prewrite locking{start, "w", {{LockKind::put, "w", "1"}}, 60'000, false};
    REQUIRE(run(ask(service, locking)).has_value());
    return run(ask(service, Commit{start, store.timestamp_now(), {"w"}})).value().outcome;
  }
};

}  // namespace

TEST_CASE("4i.26 A commit passes all live transactions, also if it meets them one by one",
          "[4i.26]") {
  RereadWorld world;
  world.scan_up_to("c");
  step("another transaction locks a, and a third will lock b while that lock is settled");
  REQUIRE(world.store.execute_now(world.write_of_other("a", false)).has_value());
  const Prewrite third = world.write_of_other("b", false);
  world.wire.on_request = [&](const Request& request, int requests_sent) {
    REQUIRE(requests_sent < 30);
    if (std::holds_alternative<CheckStatus>(request))
      REQUIRE(world.store.execute_now(third).has_value());
    return Wire::arrives;
  };
  CHECK(world.commit() == Commit::Outcome::committed);
}

TEST_CASE("4i.27 Of reads that begin at one key the widest counts, in any order", "[4i.27]") {
  RereadWorld world;
  world.scan_up_to("b");
  world.scan_up_to("d");
  world.scan_up_to("b");
  step("another transaction commits c");
  REQUIRE(world.store.execute_now(world.write_of_other("c", true)).has_value());
  CHECK(world.commit() == Commit::Outcome::rolled_back);
}
