// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4i: a transaction that reads a range twice, or needs many requests to validate that range.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject_serializable.hpp>
#include <testkit/sequences.hpp>

#include <string>
#include <variant>

using namespace testkit;
using namespace patina::mvcc;

namespace {

struct RereadWorld : TracedWorld {
  subject::Serializable service{wire};
  Timestamp start = store.timestamp_now();

  void scan_up_to(const std::string& end) {
    step("the transaction scans [a, " + end + ")");
    REQUIRE(run(ask(service, Scan{"a", end, start, 100, false, {}})).has_value());
  }

  // A Prewrite of `key` by another transaction, whose primary key is outside the scanned range.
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

static void check_after_many_locks(bool is_changed) {
  step("begin again, with an empty store");
  RereadWorld world;
  world.scan_up_to("c");
  step("a live transaction locks a0 to a299, which are more keys than a page has");
  Prewrite wide = world.write_of_other("a0", false);
  for (std::uint64_t i = 1; i < 300; ++i)
    wide.mutations.push_back({LockKind::put, numbered("a", i), "1"});
  REQUIRE(world.store.execute_now(wide).has_value());
  if (is_changed) {
    step("another transaction commits b");
    REQUIRE(world.store.execute_now(world.write_of_other("b", true)).has_value());
    CHECK_ABOUT("serial.no-phantoms", world.commit() == Commit::Outcome::rolled_back);
  } else {
    CHECK(world.commit() == Commit::Outcome::committed);
  }
}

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
  for (const bool is_changed : {false, true}) check_after_many_locks(is_changed);
}

static std::string letter(std::size_t index) { return std::string(1, "abcdefgh"[index]); }

// Makes the transaction send a random Get or Scan. Returns true iff that read has covered `key`.
static bool read_something(RereadWorld& world, Dice& dice, const std::string& key) {
  const std::size_t first = dice.below(7);
  if (dice.one_in(3)) {
    REQUIRE(world.run(ask(world.service, Get{letter(first), world.start, {}})).has_value());
    return key == letter(first);
  }
  Scan scan{letter(first), letter(first + 1 + dice.below(7 - first)), world.start, 100, false, {}};
  if (dice.one_in(3)) scan.end.reset();
  scan.is_backward = dice.one_in(2);
  const std::size_t rows = world.run(ask(world.store, scan)).value().rows.size();
  if (rows > 1 && dice.one_in(2)) scan.limit = 1 + dice.below(rows - 1);
  step("the transaction scans [" + scan.begin + ", " + scan.end.value_or("the end") +
       numbered("), limit ", scan.limit) + (scan.is_backward ? ", backwards" : ""));
  const Scan::Answer page = world.run(ask(world.service, scan)).value();
  if (key < scan.begin || (scan.end && key >= *scan.end)) return false;
  if (!page.has_more) return true;
  return scan.is_backward ? key >= page.rows.back().key : key <= page.rows.back().key;
}

static void check_drawn_reads(Dice& dice) {
  step("begin again, with a store that has b, d and f");
  RereadWorld world;
  const auto put = [&](const std::string& key, const char* value) {
    const Prewrite whole{world.store.timestamp_now(), key, {{LockKind::put, key, value}}, 0, true};
    REQUIRE(world.store.execute_now(whole).has_value());
  };
  for (const char* const key : {"b", "d", "f"}) put(key, "old");
  world.start = world.store.timestamp_now();
  const std::string changed = letter(dice.below(8));
  bool was_read = false;
  for (std::size_t left = 1 + dice.below(4); left > 0; --left)
    was_read = read_something(world, dice, changed) || was_read;
  step("another transaction commits " + changed);
  put(changed, "new");
  if (was_read)
    REQUIRE(world.commit() == Commit::Outcome::rolled_back);
  else
    REQUIRE_ABOUT("serial.no-false-alarm", world.commit() == Commit::Outcome::committed);
}

TEST_CASE("4i.27 Reads that overlap all count, in any order, and the gaps between them do not",
          "[4i.27]") {
  RereadWorld world;
  world.scan_up_to("b");
  world.scan_up_to("d");
  world.scan_up_to("b");
  step("another transaction commits c");
  REQUIRE(world.store.execute_now(world.write_of_other("c", true)).has_value());
  REQUIRE(world.commit() == Commit::Outcome::rolled_back);
  check_cases(150, check_drawn_reads);
}
