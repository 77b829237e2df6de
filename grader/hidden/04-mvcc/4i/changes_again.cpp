// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4i, kept apart: random histories against a model, and other circles of reads and writes.
#include <patina/mvcc/changes.hpp>
#include <testkit/catch.hpp>

#include <patina/base/random.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject.hpp>
#include <testkit/mvcc/subject_serializable.hpp>
#include <testkit/mvcc/table.hpp>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

using namespace testkit;
using namespace patina::mvcc;
using testkit::mvcc::Table;
using Kind = TransactionOutcome::Kind;

namespace {

struct Careful {
  explicit Careful(MvccWorld& on) : world(on), service(on.wire) {
    transaction.emplace(*world.run(subject::Transaction::begin(service)));
  }
  std::string get(const std::string& key) {
    return world.run(transaction->get(key))->value_or("none");
  }
  std::size_t count(const Range& range) { return world.run(transaction->scan(range))->size(); }
  Kind commit() { return world.run(transaction->commit()).kind; }

  MvccWorld& world;
  subject::Serializable service;
  std::optional<subject::Transaction> transaction;
};

void put(MvccWorld& world, const std::vector<std::string>& keys, const std::string& value = "1") {
  auto transaction = world.run(subject::Transaction::begin(world.store));
  for (const std::string& key : keys) transaction->put(key, value);
  REQUIRE(world.run(transaction->commit()).kind == Kind::committed);
}

}  // namespace

TEST_CASE("4i.h01 The store tells the same changes between two moments as a model", "[4i.h01]") {
  const std::vector<std::string> keys = {"a", "aa", "aaaaaaaa", "aaaaaaaab", "b"};
  patina::base::Random random(testkit::seed());
  std::map<std::uint64_t, std::string> committed;
  Table table;
  for (std::uint64_t start = 2; start < 200; start += 4) {
    const std::string key = keys[random.below(keys.size())];
    const std::string versions = std::to_string(start) + "@" + std::to_string(start + 3);
    const std::uint64_t kind = random.below(4);
    if (kind == 0) table.add(key + " rollback " + std::to_string(start));
    if (kind == 1) table.add(key + " erase " + versions);
    if (kind > 1) table.add(key + " put " + versions + " x");
    if (kind != 0) committed[start + 3] = key;
  }
  step("ask 300 questions about 50 transactions");
  for (int i = 0; i < 300; ++i) {
    Scan scan;
    scan.since = Timestamp{random.below(200)};
    scan.at = *scan.since + random.below(60);
    scan.begin = random.chance(1, 2) ? "" : keys[random.below(keys.size())];
    if (random.chance(1, 2)) scan.end = keys[random.below(keys.size())];
    std::set<std::string> expected, told;
    for (const auto& [at, key] : committed)
      if (Timestamp{at} > *scan.since && Timestamp{at} <= scan.at && key >= scan.begin &&
          (!scan.end || key < *scan.end))
        expected.insert(key);
    for (const Scan::Row& row : changes(*table.view(), scan).rows) told.insert(row.key);
    step("ask for the changes since " + to_string(*scan.since) + " up to " + to_string(scan.at));
    REQUIRE(told == expected);
  }
}

TEST_CASE("4i.h02 Of a page with keys that the transaction has erased itself all rows were read",
          "[4i.h02]") {
  for (const std::string changed : {"b", "c", "d", "e"}) {
    MvccWorld world;
    put(world, {"a", "c", "e", "g"});
    Careful client(world);
    client.transaction->erase("a");
    CHECK(client.count(Range("", "z", 2)) == 2);
    step("it has seen c and e; now others change " + changed);
    put(world, {changed}, "3");
    CHECK(client.commit() == Kind::conflict);
  }
}

TEST_CASE("4i.h03 Of two that find a range empty, and put a key each there, one is refused",
          "[4i.h03]") {
  step("two transactions scan an empty range, and each puts a key into it");
  MvccWorld world;
  Careful first(world), second(world);
  for (Careful* const one : {&first, &second}) CHECK(one->count(Range("room/", "room0")) == 0);
  first.transaction->put("room/9:00", "anna");
  second.transaction->put("room/9:30", "ben");
  CHECK_ABOUT("serial.no-false-alarm", second.commit() == Kind::committed);
  CHECK(first.commit() == Kind::conflict);
  CHECK(Careful(world).count(Range("room/", "room0")) == 1);
}

TEST_CASE("4i.h04 Of three that each change what the next one has read, not all commit",
          "[4i.h04]") {
  for (int last = 0; last < 3; ++last) {
    MvccWorld world;
    put(world, {"0", "1", "2"});
    std::vector<std::unique_ptr<Careful>> clients;
    for (int i = 0; i < 3; ++i) {
      clients.push_back(std::make_unique<Careful>(world));
      CHECK(clients.back()->get(std::to_string(i)) == "1");
      clients.back()->transaction->put(std::to_string((i + 1) % 3), "2");
    }
    step("client " + std::to_string(last) + " commits last");
    int committed = 0;
    for (int i = 1; i <= 3; ++i) committed += clients[(last + i) % 3]->commit() == Kind::committed;
    CHECK_ABOUT("serial.no-false-alarm", committed > 0);
    CHECK(committed < 3);
  }
}

TEST_CASE("4i.h05 A commit or a refusal stays what it was, whichever answer gets lost",
          "[4i.h05]") {
  for (const bool is_stale : {false, true}) {
    for (int lost = 0; lost < 8; ++lost) {
      MvccWorld world;
      put(world, {"a", "b"});
      Careful client(world);
      CHECK(client.get("a") == "1");
      for (const char* const key : {"b", "c"}) client.transaction->put(key, "2");
      if (is_stale) put(world, {"a"}, "3");
      const int first = static_cast<int>(world.wire.requests().size());
      world.wire.on_request = [=](const Request&, int number) {
        return number == first + lost ? Wire::lose_answer : Wire::arrives;
      };
      step("answer " + std::to_string(lost) + " of the commit gets lost");
      CHECK(client.commit() == (is_stale ? Kind::conflict : Kind::committed));
      CHECK(Careful(world).get("b") == (is_stale ? "1" : "2"));
      CHECK(world.locks() == 0);
    }
  }
}
