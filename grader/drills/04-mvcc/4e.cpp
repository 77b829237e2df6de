// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 4e in this file. Give each test a unique title and a unique tag, such as
// [4e.my7] or [4e.my-idea].
//
// A TracedWorld has a store, a Wire (a simulated connection to the store), and an executor in
// virtual time (testkit/mvcc/mvcc_world.hpp). world.run() runs a task to its end. wire.on_request
// decides whether each request arrives, or meets a fault such as a lost answer.
// subject::Transaction wraps a pointer to your Transaction, which keeps compile times short.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/subject.hpp>

#include <variant>

using namespace patina::mvcc;
using testkit::step;
using testkit::Wire;
namespace subject = testkit::subject;

TEST_CASE("A transaction reads what it has written", "[4e.my1]") {
  testkit::TracedWorld world;
  auto transaction = *world.run(subject::Transaction::begin(world.wire));
  transaction.put("a", "1");
  CHECK(world.run(transaction.get("a"))->value_or("none") == "1");
}

TEST_CASE("A commit whose answer is lost still commits", "[4e.my2]") {
  testkit::TracedWorld world;
  auto writer = *world.run(subject::Transaction::begin(world.wire));
  writer.put("a", "1");
  step("commit, and lose the answer to the first Commit request");
  int commits = 0;
  world.wire.on_request = [&](const Request& request, int) {
    const bool is_lost = std::holds_alternative<Commit>(request) && ++commits == 1;
    return is_lost ? Wire::lose_answer : Wire::arrives;
  };
  CHECK(world.run(writer.commit()).kind == TransactionOutcome::committed);
  step("read in a later transaction");
  auto reader = *world.run(subject::Transaction::begin(world.wire));
  CHECK(world.run(reader.get("a"))->value_or("none") == "1");
}
