// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests the real-time order of transactions with an explicit BEGIN and COMMIT: the extra checks
// that the strict isolation levels make with the times from began() and committing().
#include <testkit/catch.hpp>
#include <testkit/check/isolation.hpp>

#include <cstdint>
#include <string>

#include "snapshot_store.hpp"
#include "transactions.hpp"

using namespace testkit::isolation;
using transactions::found;

namespace {

Transaction begin_explicit(IsolationHistory& history, std::uint32_t client, std::uint64_t at) {
  Transaction transaction = history.begin(client, at);
  transaction.began(at + 1);
  return transaction;
}

void commit_explicit(Transaction& transaction, std::uint64_t at) {
  transaction.committing(at);
  transaction.commit(at + 5);
}

// Returns a history in which a writer sends COMMIT at time 30, and a reader whose BEGIN has
// returned at time `at` sees the writer's value.
IsolationHistory reader_that_began(std::uint64_t at) {
  IsolationHistory history;
  Transaction writer = begin_explicit(history, 1, 10);
  Transaction reader = history.begin(2, 20);
  reader.began(at);
  writer.put("x", 1);
  commit_explicit(writer, 30);
  reader.get("x", 1);
  commit_explicit(reader, 40);
  return history;
}

// Returns a history in which two transactions write x without reading it. The first sends COMMIT at
// time 30, and the BEGIN of the second returns at time `at`.
IsolationHistory blind_writer_that_began(std::uint64_t at, Outcome outcome = Outcome::committed) {
  IsolationHistory history;
  Transaction first = begin_explicit(history, 1, 10);
  Transaction second = history.begin(2, 20);
  second.began(at);
  first.put("x", 1);
  second.put("x", 2);
  commit_explicit(first, 30);
  second.committing(40);
  transactions::end(second, outcome, 45);
  return history;
}

TEST_CASE("A transaction does not see a commit that was sent after its BEGIN had returned") {
  const IsolationHistory history = reader_that_began(29);
  const auto violation = check_isolation(history, Level::strict_snapshot);
  REQUIRE(violation);
  CHECK(violation->rule() == "txn.real-time-order");
  const std::string text = text_of(*violation);
  INFO(text);
  CHECK(text.find("T2's BEGIN had returned before T1 sent its COMMIT") != std::string::npos);
  CHECK(text.find("T2 reads x = 1, which T1 wrote") != std::string::npos);
  CHECK(text.find("BEGIN returned at 11, COMMIT sent at 30") != std::string::npos);
  CHECK(check_isolation(history, Level::strict_serializable) == violation);
}

TEST_CASE("A BEGIN that returns when COMMIT is already on its way may see the commit") {
  for (const std::uint64_t at : {30U, 31U}) {
    CHECK(found(reader_that_began(at), Level::strict_serializable) == "nothing");
    CHECK(found(blind_writer_that_began(at), Level::strict_serializable) == "nothing");
  }
}

TEST_CASE("Only the strict levels ask for real-time order") {
  for (const Level level : {Level::snapshot, Level::serializable}) {
    CHECK(found(reader_that_began(21), level) == "nothing");
    CHECK(found(blind_writer_that_began(21), level) == "nothing");
  }
}

TEST_CASE("Of two open transactions that write one key blindly, at most one commits") {
  const auto violation = check_isolation(blind_writer_that_began(21), Level::strict_snapshot);
  REQUIRE(violation);
  CHECK(violation->rule() == "txn.real-time-order");
  CHECK(violation->story[0] == "T1 puts x = 1, and is open from 11 to 30.");
  CHECK(violation->story[1] == "T2 puts x = 2, and is open from 21 to 40.");
  for (const Outcome outcome : {Outcome::aborted, Outcome::undetermined})
    CHECK(found(blind_writer_that_began(21, outcome), Level::strict_snapshot) == "nothing");
}

TEST_CASE("An overlapping writer without an answer counts once its value is read") {
  IsolationHistory history = blind_writer_that_began(21, Outcome::undetermined);
  Transaction reader = history.begin(3, 50);
  reader.get("x", 2);
  reader.commit(60);
  CHECK(found(history, Level::strict_snapshot) == "txn.real-time-order T1 T2");
}

TEST_CASE("A later commit is not seen through a third transaction either") {
  IsolationHistory history;
  Transaction reader = begin_explicit(history, 1, 10);
  Transaction between = history.begin(2, 5);
  Transaction writer = begin_explicit(history, 3, 20);
  writer.put("x", 1);
  commit_explicit(writer, 30);
  between.get("x", 1);
  between.put("y", 2);
  between.commit(40);
  reader.get("y", 2);
  commit_explicit(reader, 50);
  CHECK(found(history, Level::strict_snapshot).starts_with("txn.real-time-order"));
}

TEST_CASE("Overlapping blind writes are found among many thousands") {
  IsolationHistory history = blind_writer_that_began(21);
  for (std::uint64_t i = 1; i <= 5'000; ++i) {
    Transaction later = begin_explicit(history, 3, 100 * i);
    later.put("x", static_cast<Value>(10 + i));
    commit_explicit(later, 100 * i + 10);
  }
  CHECK(found(history, Level::strict_snapshot) == "txn.real-time-order T1 T2");
}

// Counts the histories, among 300 random ones, whose finding starts with `beginning`.
int count_findings(snapshot_store::Shape shape, Level level, const std::string& beginning) {
  shape.has_calls = true;
  int count = 0;
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    shape.has_lists = seed % 2 == 0;
    if (found(snapshot_store::run(seed, shape), level).starts_with(beginning)) ++count;
  }
  return count;
}

TEST_CASE("A serial store, and one that takes its snapshots at BEGIN, keep real-time order") {
  CHECK(count_findings({.clients = 1, .is_serial = true}, Level::strict_serializable, "nothing") ==
        300);
  CHECK(count_findings({}, Level::strict_snapshot, "nothing") == 300);
  CHECK(count_findings({.has_timestamps = true}, Level::strict_snapshot, "nothing") == 300);
}

TEST_CASE("A store that takes its snapshots after BEGIN breaks real-time order, and nothing else") {
  const int broken = count_findings({.is_lazy = true}, Level::strict_snapshot, "txn.real-time");
  CHECK(broken > 100);
  CHECK(count_findings({.is_lazy = true}, Level::strict_snapshot, "nothing") == 300 - broken);
}

}  // namespace
