// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4i: the checker of isolation holds transactions to serializability.
#include <testkit/catch.hpp>

#include <testkit/check/isolation.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/rivals.hpp>
#include <testkit/mvcc/subject.hpp>
#include <testkit/mvcc/subject_serializable.hpp>

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

using namespace testkit;
using isolation::IsolationHistory;
using isolation::Level;
using patina::mvcc::Service;

static std::string anomaly_in(const IsolationHistory& history, Level level) {
  const auto violation = isolation::check_isolation(history, level);
  return violation ? isolation::text_of(*violation) : "none";
}

// Two transactions read x and y, and each writes one of them. returns what they were told.
static IsolationHistory skew(Service& first, Service& second, MvccWorld& world) {
  IsolationHistory history;
  const std::string keys[] = {"x", "y"};
  std::vector<subject::Transaction> transactions;
  std::vector<isolation::Transaction> told;
  for (std::uint32_t i = 0; i < 2; ++i) {
    told.push_back(history.begin(i + 1, i));
    Service& service = i == 0 ? first : second;
    transactions.push_back(*world.run(subject::Transaction::begin(service)));
    for (const std::string& key : keys) {
      REQUIRE_FALSE(world.run(transactions[i].get(key))->has_value());
      told[i].get(key, {});
    }
  }
  for (std::uint32_t i = 0; i < 2; ++i) {
    transactions[i].put(keys[i], "1");
    told[i].put(keys[i], 1);
    const auto outcome = world.run(transactions[i].commit());
    const bool is_committed = outcome.kind == patina::mvcc::TransactionOutcome::committed;
    is_committed ? told[i].commit(10 + i) : told[i].abort(10 + i);
  }
  return history;
}

TEST_CASE(
    "4i.15 The checker finds write skew under snapshot isolation, and none with serializable "
    "clients",
    "[4i.15]") {
  MvccWorld world, other;
  step("two transactions under snapshot isolation read two keys, and write one each");
  const IsolationHistory snapshot = skew(world.wire, world.wire, world);
  CHECK_ABOUT("client.isolated", anomaly_in(snapshot, Level::strict_snapshot) == "none");
  const auto violation = isolation::check_isolation(snapshot, Level::serializable);
  REQUIRE(violation.has_value());
  CHECK(violation->rule() == rule_of(isolation::Anomaly::write_skew));
  step("two serializable ones do the same");
  subject::Serializable first(other.wire), second(other.wire);
  const IsolationHistory serial = skew(first, second, other);
  CHECK(anomaly_in(serial, Level::strict_serializable) == "none");
}

TEST_CASE("4i.16 Clients see transactions as if one ran after the other, whatever gets lost",
          "[4i.16]") {
  int committed = 0;
  for (std::uint64_t i = 0; i < 40; ++i) {
    step("four clients work, with seed " + std::to_string(testkit::seed() + i));
    const auto between = [](Service& wire, patina::Executor&) {
      return std::make_unique<subject::Serializable>(wire);
    };
    Rivals rivals(testkit::seed() + i, Level::strict_serializable, between);
    rivals.run();
    committed += rivals.committed();
  }
  CHECK_ABOUT("serial.no-false-alarm", committed > 40);
}
