// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4e: what one transaction sees, and what it does to others.
#include <testkit/catch.hpp>

#include <testkit/mvcc/checks.hpp>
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
  TracedWorld world;
  Client client(world);
  step("read a key, write it, and read it again");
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
  TracedWorld world;
  Client before(world);
  before.put({"x", "y"}, "10");
  CHECK(Client(world).get("x") == "none");
  REQUIRE_ABOUT("client.progress", before.commit().kind == TransactionOutcome::committed);
  Client reader(world);
  CHECK(reader.get("x") == "10");
  step("another transaction changes x and y together");
  Client writer(world);
  writer.put({"x", "y"}, "20");
  REQUIRE_ABOUT("client.progress", writer.commit().kind == TransactionOutcome::committed);
  step("go on reading; then read in a transaction that begins now");
  CHECK(reader.get("y") == "10");
  CHECK(Client(world).get("y") == "20");
}

TEST_CASE(
    "4e.03 Of two transactions that change one key, the later one to commit meets a conflict, "
    "and changes nothing (no lost update)",
    "[4e.03]") {
  TracedWorld world;
  Client first(world);
  Client second(world);
  step("two transactions read x and write it; the first commits, and then the second");
  const auto second_read = second.get("x");
  CHECK(first.get("x") == second_read);
  first.put({"x"}, "11");
  second.put({"w", "x", "y"}, "12");
  CHECK_ABOUT("client.progress", first.commit().kind == TransactionOutcome::committed);
  const TransactionOutcome outcome = second.commit();
  REQUIRE(outcome.kind == TransactionOutcome::conflict);
  CHECK(outcome.key == "x");
  Client reader(world);
  CHECK(reader.scan(Range()) == "x=11");
  CHECK_ABOUT("client.cleans-up", world.locks() == 0);
}

TEST_CASE("4e.04 A scan shows the transaction's own writes in their places, in both directions",
          "[4e.04]") {
  TracedWorld world;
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
  TracedWorld world;
  const auto name = [](int number) { return "k" + std::to_string(1000 + number); };
  Client writer(world);
  for (int i = 0; i < 700; i += 2) writer.put({name(i)}, "1");
  writer.commit();
  Client client(world);
  step("write a key between each two of the 350 rows, and scan 650 of them");
  for (int i = 1; i < 700; i += 2) client.put({name(i)}, "2");
  for (const bool is_backward : {false, true}) {
    step(is_backward ? "scan backwards" : "scan forwards");
    const auto pairs = *world.run(client.transaction.scan(Range("", {}, 650, is_backward)));
    REQUIRE(pairs.size() == 650);
    int number = is_backward ? 699 : 0;
    for (const Pair& pair : pairs) {
      REQUIRE(pair.key + "=" + pair.value == name(number) + (number % 2 == 0 ? "=1" : "=2"));
      number += is_backward ? -1 : 1;
    }
  }
}

TEST_CASE(
    "4e.48 A transaction's own erase hides a stored value, and its own empty value is a value",
    "[4e.48]") {
  TracedWorld world;
  Client writer(world);
  writer.put({"a", "b", "c", "d"}, "1");
  writer.commit();
  Client client(world);
  step("a, b, c and d are stored; erase a, put an empty value to b, and 2 to d");
  client.transaction.erase("a");
  client.put({"b"}, "");
  client.put({"d"}, "2");
  CHECK(client.get("a") == "none");
  CHECK(client.get("b").empty());
  step("scan ranges that begin and end at own writes, and one with limit 0");
  CHECK(client.scan(Range("b", "d")) == "b= c=1");
  CHECK(client.scan(Range("b", "d", 10, true)) == "c=1 b=");
  CHECK(client.scan(Range("c")) == "c=1 d=2");
  CHECK(client.scan(Range("", std::nullopt, 0)).empty());
}

TEST_CASE(
    "4e.49 Every page of a scan goes on at the very next key, and settles the locks that it meets",
    "[4e.49]") {
  MvccWorld world;
  step("store the keys k, k\\00, k\\00\\00 and so on, 300 of them");
  const Timestamp start = world.store.timestamp_now();
  Prewrite request{start, "k", {}, 1000, false};
  Commit commit{start, world.store.timestamp_now(), {}};
  for (std::string key = "k"; key.size() <= 300; key += '\0') {
    request.mutations.push_back({LockKind::put, key, "1"});
    if (key.size() != 290) commit.keys.push_back(key);
  }
  static_cast<void>(world.store.execute_now(request));
  step("their client commits all but key number 290, and dies; another client scans");
  static_cast<void>(world.store.execute_now(commit));
  const std::vector<Pair> pairs = world.run(Client(world).transaction.scan(Range())).value();
  REQUIRE(pairs.size() == 300);
  CHECK_ABOUT("client.atomic", pairs[289].value == "1");
}

TEST_CASE("4e.50 The outcome of a commit tells the timestamp from which the writes are seen",
          "[4e.50]") {
  for (const bool is_divided : {true, false}) {
    TracedWorld world;
    world.wire.is_divided = is_divided;
    step(is_divided ? "commit a and b in two phases" : "commit a and b in one phase");
    Client client(world);
    client.put({"a", "b"}, "1");
    const Timestamp at = client.commit().at;
    const auto value_at = [&](Timestamp when) {
      return world.run(ask(world.store, Get{"a", when, {}})).value();
    };
    step("read a at the outcome's timestamp, and just before it");
    CHECK(value_at(at) == Get::Answer{"1", {}});
    CHECK(value_at(Timestamp{at.value() - 1}) == Get::Answer{});
  }
}
