// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4i: transactions that do not commit if something that they have read was changed.
#include <testkit/catch.hpp>

#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject.hpp>
#include <testkit/mvcc/subject_serializable.hpp>

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

using namespace testkit;
using namespace patina::mvcc;
using namespace std::chrono_literals;
using patina::Task;
using Kind = TransactionOutcome::Kind;

namespace {

// A client that asks for serializable transactions.
struct Careful {
  explicit Careful(MvccWorld& on) : world(on), service(on.wire) {
    transaction.emplace(*world.run(subject::Transaction::begin(service)));
  }
  std::string get(const std::string& key) {
    return world.run(transaction->get(key))->value_or("none");
  }
  std::string scan(const Range& range) {
    std::string text;
    const auto pairs = world.run(transaction->scan(range));
    for (const Pair& pair : *pairs) text += pair.key;
    return text;
  }
  Kind commit() { return world.run(transaction->commit()).kind; }

  MvccWorld& world;
  subject::Serializable service;
  std::optional<subject::Transaction> transaction;
};

// Others write as they like, all of it in one transaction.
void put(MvccWorld& world, const std::vector<std::string>& keys, const std::string& value) {
  auto transaction = world.run(subject::Transaction::begin(world.store));
  for (const std::string& key : keys)
    value.empty() ? transaction->erase(key) : transaction->put(key, value);
  REQUIRE(world.run(transaction->commit()).kind == Kind::committed);
}

}  // namespace

TEST_CASE(
    "4i.07 If two transactions read the same two keys, and each changes one, one of them is "
    "refused",
    "[4i.07]") {
  TracedWorld world;
  put(world, {"anna", "ben"}, "on call");
  Careful first(world), second(world);
  step("each sees that the other one is on call, and leaves");
  for (Careful* const one : {&first, &second})
    for (const char* const key : {"anna", "ben"}) CHECK(one->get(key) == "on call");
  first.transaction->put("anna", "off");
  second.transaction->put("ben", "off");
  CHECK_ABOUT("serial.no-false-alarm", first.commit() == Kind::committed);
  CHECK(second.commit() == Kind::conflict);
  CHECK_ABOUT("serial.final", Careful(world).get("ben") == "on call");
  CHECK_ABOUT("serial.final", world.locks() == 0);
}

TEST_CASE("4i.08 A transaction commits if nobody has changed what it has read", "[4i.08]") {
  TracedWorld world;
  put(world, {"a", "b", "c"}, "1");
  Careful client(world);
  CHECK(client.get("nothing") == "none");
  CHECK(client.get("a") == "1");
  client.transaction->put("a", "2");
  client.transaction->put("b", "2");
  step("other clients change keys that the transaction has not read");
  put(world, {"c", "d", "nothing at all"}, "3");
  CHECK(client.commit() == Kind::committed);
  CHECK(Careful(world).get("b") == "2");
  step("a transaction that has read nothing writes");
  Careful blind(world);
  blind.transaction->put("a", "4");
  put(world, {"c"}, "5");
  CHECK(blind.commit() == Kind::committed);
}

TEST_CASE(
    "4i.09 A client that adds a key to a range, or erases one, changes what others have read there",
    "[4i.09]") {
  const std::vector<std::pair<std::string, std::string>> changes = {
      {"b", "new"}, {"cc", "new"}, {"c", ""}};
  for (const auto& [key, value] : changes) {
    TracedWorld world;
    put(world, {"a", "c"}, "1");
    Careful client(world);
    CHECK(client.scan(Range("b", "d")) == "c");
    client.transaction->put("sum", "1");
    step((value.empty() ? "erase " : "put ") + key);
    put(world, {key}, value);
    CHECK(client.commit() == Kind::conflict);
  }
}

TEST_CASE(
    "4i.10 After a scan with a limit, only the part of the range that was shown counts as read",
    "[4i.10]") {
  const auto outcome = [](bool is_backward, const std::string& changed) {
    TracedWorld world;
    put(world, {"a", "c", "e", "g"}, "1");
    Careful client(world);
    step(is_backward ? "read a page of two rows backwards: g and e"
                     : "read a page of two: a and c");
    const Scan page{"", "z", client.transaction->start(), 2, is_backward, {}};
    REQUIRE(world.run(ask(client.service, page))->rows.size() == 2);
    client.transaction->put("sum", "1");
    step("another client changes " + changed + "; then commit");
    put(world, {changed}, "2");
    return client.commit();
  };
  CHECK_ABOUT("serial.no-phantoms", outcome(false, "b") == Kind::conflict);
  CHECK_ABOUT("serial.no-skew", outcome(false, "c") == Kind::conflict);
  CHECK_ABOUT("serial.no-phantoms", outcome(true, "h") == Kind::conflict);
  CHECK_ABOUT("serial.no-phantoms", outcome(true, "f") == Kind::conflict);
  CHECK_ABOUT("serial.no-skew", outcome(true, "e") == Kind::conflict);
  CHECK(outcome(false, "d") == Kind::committed);
  CHECK(outcome(true, "d") == Kind::committed);
}

TEST_CASE("4i.11 A transaction that writes nothing is not refused, whatever others do", "[4i.11]") {
  step("read a; others change a and b; read b, and commit");
  TracedWorld world;
  put(world, {"a", "b"}, "1");
  Careful client(world);
  CHECK(client.get("a") == "1");
  put(world, {"a", "b"}, "2");
  CHECK(client.get("b") == "1");
  CHECK(client.commit() == Kind::committed);
}

TEST_CASE("4i.12 A transaction stays committed when its client asks for the commit again",
          "[4i.12]") {
  TracedWorld world;
  put(world, {"a", "b"}, "1");
  Careful client(world);
  for (const char* const key : {"b", "a"}) CHECK(client.get(key) == "1");
  client.transaction->put("a", "2");
  world.wire.on_request = [&, lost = 0](const Request& request, int) mutable {
    const bool is_lost = std::holds_alternative<Commit>(request) && lost++ < 2;
    return is_lost ? Wire::lose_answer : Wire::arrives;
  };
  step("the answer to the commit gets lost, twice");
  CHECK(client.commit() == Kind::committed);
  CHECK(Careful(world).get("a") == "2");
}

TEST_CASE("4i.13 A transaction that is refused leaves nothing behind", "[4i.13]") {
  step("read a, and write x and y; others change a; every request of the commit arrives twice");
  TracedWorld world;
  put(world, {"a"}, "1");
  Careful client(world);
  CHECK(client.get("a") == "1");
  for (const char* const key : {"x", "y"}) client.transaction->put(key, "2");
  put(world, {"a"}, "3");
  world.wire.on_request = [](const Request&, int) { return Wire::arrive_twice; };
  CHECK_ABOUT("serial.no-skew", client.commit() == Kind::conflict);
  CHECK(world.locks() == 0);
  for (const char* const key : {"y", "x"}) CHECK(Careful(world).get(key) == "none");
}

TEST_CASE("4i.14 A transaction does not wait for a write in progress, but makes it commit later",
          "[4i.14]") {
  TracedWorld world;
  put(world, {"a", "b"}, "1");
  Careful client(world);
  CHECK(client.get("a") == "1");
  client.transaction->put("b", "2");
  step("a transaction that began later has locked a, and does not commit yet");
  auto other = world.run(subject::Transaction::begin(world.store));
  const Mutation mutation{LockKind::put, "a", "9"};
  const auto locked =
      world.store.execute_now(Prewrite{other->start(), "a", {mutation}, 60'000, false});
  REQUIRE(locked.has_value());
  CHECK(client.commit() == Kind::committed);
  CHECK(world.now() < 1s);
  step("the other transaction can no longer commit before this one");
  const auto early = world.store.execute_now(Commit{other->start(), other->start() + 2, {"a"}});
  CHECK(std::get<Commit::Answer>(*early).outcome == Commit::Outcome::too_early);
}
