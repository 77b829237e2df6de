// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4e: what one transaction sees, and what it does to others.
#include <testkit/catch.hpp>

#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject.hpp>

#include <optional>
#include <string>
#include <utility>
#include <vector>

using namespace testkit;
using namespace patina::mvcc;

// A client whose steps are taken one by one.
struct Client {
  explicit Client(MvccWorld& in)
      : world(in), transaction(*in.run(subject::Transaction::begin(in.wire))) {}

  std::string get(std::string key) {
    return world.run(transaction.get(std::move(key)))->value_or("none");
  }
  // The keys and values of a scan: "b=1 d=2".
  std::string scan(Range range) {
    const auto pairs = world.run(transaction.scan(std::move(range)));
    std::string text;
    for (const Pair& pair : *pairs) text += (text.empty() ? "" : " ") + pair.key + "=" + pair.value;
    return text;
  }
  void put(std::vector<std::string> keys, const std::string& value) {
    for (std::string& key : keys) transaction.put(std::move(key), value);
  }
  TransactionOutcome commit() { return world.run(transaction.commit()); }

  MvccWorld& world;
  subject::Transaction transaction;
};

TEST_CASE("4e.01 A transaction sees its own writes at once", "[4e.01]") {
  MvccWorld world;
  Client client(world);
  CHECK(client.get("a") == "none");
  client.put({"a"}, "1");
  CHECK(client.get("a") == "1");
  step("erase it");
  client.transaction.erase("a");
  CHECK(client.get("a") == "none");
  step("write it again, and drop the transaction without a commit");
  client.put({"a"}, "2");
  client.transaction.rollback();
  CHECK(client.get("a") == "none");
}

TEST_CASE("4e.02 All reads of a transaction show one moment, its start (no read skew)", "[4e.02]") {
  MvccWorld world;
  Client before(world);
  before.put({"x", "y"}, "10");
  CHECK(Client(world).get("x") == "none");
  REQUIRE(before.commit().kind == TransactionOutcome::committed);
  Client reader(world);
  CHECK(reader.get("x") == "10");
  step("another transaction changes x and y together");
  Client writer(world);
  writer.put({"x", "y"}, "20");
  REQUIRE(writer.commit().kind == TransactionOutcome::committed);
  step("go on reading; then read in a transaction that begins now");
  CHECK(reader.get("y") == "10");
  CHECK(Client(world).get("y") == "20");
}

TEST_CASE(
    "4e.03 Of two transactions that change one key, the later one to commit meets a conflict, "
    "and changes nothing (no lost update)",
    "[4e.03]") {
  MvccWorld world;
  Client first(world);
  Client second(world);
  CHECK(first.get("x") == second.get("x"));
  first.put({"x"}, "11");
  second.put({"w", "x", "y"}, "12");
  CHECK(first.commit().kind == TransactionOutcome::committed);
  const TransactionOutcome outcome = second.commit();
  REQUIRE(outcome.kind == TransactionOutcome::conflict);
  CHECK(outcome.key == "x");
  Client reader(world);
  CHECK(reader.scan(Range()) == "x=11");
  CHECK(world.locks() == 0);
}

TEST_CASE("4e.04 A scan shows the transaction's own writes in their places, in both directions",
          "[4e.04]") {
  MvccWorld world;
  Client writer(world);
  writer.put({"b", "d", "f", "h"}, "1");
  writer.commit();
  Client client(world);
  step("write before, between and behind the rows, change one, and erase one");
  client.put({"a", "c", "d", "z"}, "2");
  client.transaction.erase("f");
  CHECK(client.scan(Range("", std::nullopt, 10, false)) == "a=2 b=1 c=2 d=2 h=1 z=2");
  CHECK(client.scan(Range("", std::nullopt, 10, true)) == "z=2 h=1 d=2 c=2 b=1 a=2");
  step("scan with an end, and with a limit");
  CHECK(client.scan(Range("b", "h", 10, true)) == "d=2 c=2 b=1");
  CHECK(client.scan(Range("b", std::nullopt, 4, false)) == "b=1 c=2 d=2 h=1");
  CHECK(client.scan(Range("", "z", 3, true)) == "h=1 d=2 c=2");
  CHECK(client.scan(Range("e", std::nullopt, 1, false)) == "h=1");
  CHECK(client.scan(Range("x", "b", 10, false)) == "");
}

TEST_CASE("4e.05 A scan of many rows gives each row once, however many requests it takes",
          "[4e.05]") {
  MvccWorld world;
  const auto name = [](int number) { return "k" + std::to_string(1000 + number); };
  Client writer(world);
  for (int i = 0; i < 700; i += 2) writer.put({name(i)}, "1");
  writer.commit();
  Client client(world);
  step("write a key between each two of the 350 rows, and scan 650 of them");
  for (int i = 1; i < 700; i += 2) client.put({name(i)}, "2");
  for (const bool is_backward : {false, true}) {
    std::string expected;
    for (int i = 0; i < 650; ++i) {
      const int number = is_backward ? 699 - i : i;
      expected += (i == 0 ? "" : " ") + name(number) + (number % 2 == 0 ? "=1" : "=2");
    }
    CHECK((client.scan(Range("", std::nullopt, 650, is_backward)) == expected));
  }
}
