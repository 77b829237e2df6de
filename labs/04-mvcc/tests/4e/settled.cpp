// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4e: which requests settle() sends, and what it returns. The clock always shows 5000 ms.
#include <testkit/catch.hpp>
#include <testkit/mvcc/asking.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/scripted_service.hpp>
#include <testkit/mvcc/spoken.hpp>
#include <testkit/reach.hpp>
#include <testkit/sequences.hpp>

#include <patina/mvcc/settle.hpp>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

using namespace patina::mvcc;
using testkit::ScriptedService;
using testkit::step;

namespace {

using State = CheckStatus::State;

// A lock of a transaction that began at `start_ms`. The primary key is always p.
Blocker lock_of(std::string key, std::uint64_t start_ms, std::uint64_t ttl_ms) {
  const Timestamp start = make_timestamp(start_ms);
  return {std::move(key), {LockKind::put, "p", start, ttl_ms, start + 1, "x"}};
}

const testkit::Reach reach("4e settle", {"settle for a reader", "settle for a writer"},
                           // This pair cannot occur, because a writer has no read timestamp.
                           {{"settle for a writer", "live, after the reader"}});

// A transaction whose two locks block the caller, and the status that its primary key reports.
struct Met {
  std::uint64_t start_ms;
  std::uint64_t ttl_ms;  // the time to live in the two locks that the caller has met
  CheckStatus::Answer status;
  bool is_in_the_way = true;

  Met(testkit::Dice& dice, std::uint64_t begun_ms)
      : start_ms(begun_ms), ttl_ms(5000 - begun_ms + 100 * (1 + dice.below(9))) {
    static constexpr const char* states[] = {"live", "committed", "rolled back", "unknown"};
    status.state = static_cast<State>(dice.below(4));
    const std::uint64_t primary_ttl_ms = ttl_ms + 100 * dice.below(3);
    const bool is_raised = dice.one_in(2);
    if (dice.one_in(3) && status.state != State::unknown) ttl_ms = 100;
    if (status.state == State::committed) status.commit = make_timestamp(start_ms + 50);
    std::string text = "a transaction has locked two keys at " + std::to_string(start_ms) +
                       " ms, for " + std::to_string(ttl_ms) + " ms; it is " +
                       states[static_cast<int>(status.state)];
    if (status.state == State::live) {
      status.ttl_ms = primary_ttl_ms;
      status.min_commit = make_timestamp(start_ms) + 1;
      if (is_raised) status.min_commit = make_timestamp(4000) + 1;
      text += " for " + std::to_string(status.ttl_ms) + " ms, with min_commit " +
              testkit::mvcc::in_full(status.min_commit);
    }
    step(text);
  }

  std::string key(char letter) const { return letter + std::to_string(start_ms); }
  bool has_ended() const {
    return status.state == State::committed || status.state == State::rolled_back;
  }
  bool may_be_passed(Timestamp reader) const {
    return status.state == State::live && reader != Timestamp() && status.min_commit > reader;
  }
  bool makes_wait(Timestamp reader) const { return !has_ended() && !may_be_passed(reader); }
  // The transaction's remaining time to live. For a live transaction it comes from the lock on the
  // primary key, because heartbeats extend only that lock.
  std::int64_t left_ms() const {
    const std::uint64_t life_ms = status.state == State::live ? status.ttl_ms : ttl_ms;
    return static_cast<std::int64_t>(start_ms + life_ms) - 5000 + 1;
  }

  testkit::Kinds kinds(Timestamp reader) const {
    return {{"live", status.state == State::live && makes_wait(reader)},
            {"live, after the reader", may_be_passed(reader)},
            {"prolonged", status.ttl_ms > ttl_ms},
            {"committed", status.state == State::committed},
            {"rolled back", status.state == State::rolled_back},
            {"unknown", status.state == State::unknown}};
  }
};

// Checks two fields of the result. `live` must be a lock of the oldest transaction that still
// blocks the caller. `wait` must be the time_left() of that transaction, or the shorter time_left()
// of another blocking transaction.
void check_wait(const std::vector<Met>& all, const Settled& settled, Timestamp reader) {
  const Met* oldest = nullptr;
  bool is_some_time_left = false;
  for (const Met& met : all) {
    if (!met.makes_wait(reader)) continue;
    if (oldest == nullptr) oldest = &met;
    const std::int64_t early_ms = met.left_ms() - settled.wait.count();
    is_some_time_left |= early_ms == 0 || early_ms == 1;
  }
  REQUIRE(settled.live.has_value() == (oldest != nullptr));
  if (oldest == nullptr) return;
  REQUIRE(settled.live->lock.start == make_timestamp(oldest->start_ms));
  REQUIRE_ABOUT("client.dead", settled.wait.count() <= oldest->left_ms());
  testkit::check(is_some_time_left, "client.alive", "`wait` is the time left of one in the way");
}

// Checks how settle() has handled one transaction, and records whether its locks still block the
// caller. "A lock is removed only after its primary key has told the fate of the transaction."
void check_fate(Met& met, const ScriptedService& service, const Settled& settled,
                Timestamp reader) {
  const testkit::RuleScope scope("client.atomic");
  const bool is_committed = met.status.state == State::committed;
  const std::string fate =
      std::to_string(met.start_ms) +
      (is_committed ? " committed " + testkit::mvcc::in_full(met.status.commit) : " rolled back");
  if (service.resolved.contains(met.key('a')) || service.resolved.contains(met.key('b'))) {
    testkit::check(met.has_ended(), "only the locks of a transaction that has ended are resolved");
    for (const char letter : {'a', 'b'}) {
      const auto found = service.resolved.find(met.key(letter));
      testkit::check(found != service.resolved.end() && found->second == fate,
                     "both locks are resolved as their transaction has ended");
    }
    met.is_in_the_way = false;
  }
  for (const Timestamp start : settled.passes) {
    if (start != make_timestamp(met.start_ms)) continue;
    testkit::check(met.may_be_passed(reader) || !met.is_in_the_way, "client.snapshot",
                   "only a transaction that commits after the reader is passed");
    met.is_in_the_way = false;
  }
}

// Checks that each CheckStatus describes its own transaction, whichever others were met with it.
void check_questions(const Met& met, const ScriptedService& service, Timestamp reader) {
  const bool is_overdue = met.start_ms + met.ttl_ms < 5000;
  for (const CheckStatus& question : service.questions) {
    if (question.start != make_timestamp(met.start_ms)) continue;
    testkit::check(question.is_overdue == is_overdue, is_overdue ? "client.dead" : "client.alive",
                   is_overdue ? "is_overdue is true: at 5000 ms, the locks' time to live is over"
                              : "is_overdue is false: at 5000 ms, the locks still live");
    testkit::check(question.reader == reader, "client.readers-pass",
                   "each CheckStatus names the reader");
  }
}

// "One call may deal with the oldest transaction alone", so the test calls settle() repeatedly.
void check_drawn_locks(testkit::Dice& dice) {
  const Timestamp reader = dice.one_in(2) ? make_timestamp(4000) : Timestamp();
  const char* const call = reader == Timestamp() ? "settle for a writer" : "settle for a reader";
  ScriptedService service;
  std::vector<Met> all;
  for (std::size_t i = 1, count = 1 + dice.below(3); i <= count; ++i) {
    const Met& met = all.emplace_back(dice, 1000 * i);
    service.statuses[met.start_ms] = met.status;
    reach.count(call, met.kinds(reader));
  }
  Settled settled;
  for (std::size_t calls = 0; calls < all.size() && !settled.live; ++calls) {
    std::vector<Blocker> blockers;
    for (const char letter : {'a', 'b'}) {
      for (const Met& met : all)
        if (met.is_in_the_way)
          blockers.insert(blockers.begin(), lock_of(met.key(letter), met.start_ms, met.ttl_ms));
    }
    if (blockers.empty()) break;
    // The contract does not require the blockers to be sorted, so shuffle them.
    for (std::size_t i = 1; i < blockers.size(); ++i)
      std::swap(blockers[i], blockers[i - dice.below(i + 1)]);
    step(std::string(call) + " at " + testkit::mvcc::in_full(reader));
    settled = service.settles(blockers, reader).value();
    for (const Met& met : all) check_questions(met, service, reader);
    for (Met& met : all) check_fate(met, service, settled, reader);
  }
  check_wait(all, settled, reader);
  for (const Met& met : all)
    testkit::check(settled.live || !met.is_in_the_way, "client.progress", "no lock is in the way");
}

}  // namespace

TEST_CASE(
    "4e.43 settle names the oldest live transaction, and how long its primary lock still lives",
    "[4e.43]") {
  ScriptedService service;
  service.statuses[1000] = {State::live, {}, 6000, make_timestamp(1000) + 1};
  service.statuses[2000] = {State::live, {}, 9000, make_timestamp(2000) + 1};
  step(
      "a writer meets y, locked at 2000 ms, and o, locked at 1000 ms; heartbeats have prolonged "
      "the primary locks to 9000 ms and 6000 ms");
  const Settled settled =
      service.settles({lock_of("y", 2000, 100), lock_of("o", 1000, 100)}).value();
  REQUIRE(settled.live.has_value());
  CHECK(settled.live->key == "o");
  CHECK(settled.passes.empty());
  CHECK_ABOUT("client.dead", settled.wait.count() <= 2001);
  CHECK_ABOUT("client.alive", settled.wait.count() >= 2000);
  if (testkit::broken_rules() == 0) testkit::check_cases(100, check_drawn_locks);
}

TEST_CASE("4e.44 settle lets a reader pass only a transaction that commits after the read",
          "[4e.44]") {
  const Timestamp reader = make_timestamp(4000);
  const auto passes = [&](State state, Timestamp min_commit) {
    ScriptedService service;
    service.statuses[1000] = {state, {}, state == State::live ? 6000u : 0u, min_commit};
    const Settled settled = service.settles({lock_of("a", 1000, 6000)}, reader).value();
    CHECK(service.questions.at(0).reader == reader);
    CHECK(settled.live.has_value() == settled.passes.empty());
    if (settled.live) CHECK_ABOUT("client.alive", settled.wait.count() >= 2000);
    return settled.passes;
  };
  step("the transaction is live, with a min_commit after the reader");
  CHECK(passes(State::live, reader + 1) == std::vector{make_timestamp(1000)});
  step("the transaction is live, and its min_commit is the reader's timestamp");
  CHECK_ABOUT("client.snapshot", passes(State::live, reader).empty());
  step("the transaction is unknown: it has not locked its primary key yet");
  CHECK_ABOUT("client.snapshot", passes(State::unknown, {}).empty());
}

TEST_CASE("4e.45 settle calls a transaction overdue when its time to live is over, and not before",
          "[4e.45]") {
  const auto question = [](std::uint64_t ttl_ms) {
    step("at 5000 ms settle a lock that began at 1000 ms, and lives " + std::to_string(ttl_ms) +
         " ms");
    ScriptedService service;
    service.statuses[1000].state = State::unknown;
    static_cast<void>(service.settles({lock_of("a", 1000, ttl_ms)}, make_timestamp(1500)));
    return service.questions.at(0);
  };
  CHECK_ABOUT("client.alive", !question(4000).is_overdue);
  CHECK(question(3999).is_overdue);
  CHECK(question(3999).now == make_timestamp(5000));
}

TEST_CASE(
    "4e.46 settle resolves each lock as its own transaction has ended, at that one's timestamp",
    "[4e.46]") {
  ScriptedService service;
  service.statuses[1000] = {State::committed, make_timestamp(1200), 0, {}};
  service.statuses[2000].state = State::rolled_back;
  step(
      "a and c belong to a transaction that was committed at 1200 ms, and b to one that was rolled "
      "back; both have the same primary key");
  std::vector<Blocker> locks = {lock_of("a", 1000, 9000), lock_of("b", 2000, 9000),
                                lock_of("c", 1000, 9000)};
  for (int calls = 0; calls < 2 && !locks.empty(); ++calls) {
    CHECK_FALSE(service.settles(locks).value().live.has_value());
    std::erase_if(locks, [&](const Blocker& lock) { return service.resolved.contains(lock.key); });
  }
  CHECK(service.resolved["a"] == "1000 committed @1200+0");
  CHECK(service.resolved["b"] == "2000 rolled back");
  CHECK(service.resolved["c"] == "1000 committed @1200+0");
  CHECK_ABOUT("client.few-requests", service.questions.size() == 2);
}

TEST_CASE("4e.47 settle gives Unreachable if one of its requests gets no answer", "[4e.47]") {
  for (const std::string silent : {"timestamp", "CheckStatus", "Resolve"}) {
    step("settle the lock of a committed transaction; the " + silent + " gets no answer");
    ScriptedService service;
    service.statuses[1000] = {State::committed, make_timestamp(1200), 0, {}};
    service.silent = silent;
    CHECK_FALSE(service.settles({lock_of("a", 1000, 100)}).has_value());
    CHECK_ABOUT("client.atomic", service.resolved.empty());
  }
}
