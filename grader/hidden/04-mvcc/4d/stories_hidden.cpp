// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4d: clients that die, readers that pass and requests out of order, in longer stories.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/disorder.hpp>

#include <patina/mvcc/commit.hpp>
#include <patina/mvcc/prewrite.hpp>
#include <patina/mvcc/resolve.hpp>
#include <patina/mvcc/status.hpp>

#include <algorithm>
#include <string>
#include <vector>

using namespace patina::mvcc;
using patina::base::Random;
using testkit::check;
using testkit::step;
using testkit::mvcc::Disorder;
using testkit::mvcc::Table;

TEST_CASE(
    "4d.h05 Many transactions on few keys, and few on many, are each committed whole or not "
    "at all",
    "[4d.h05]") {
  Random random = Random::stream(35, "4d.h05");
  int committed = 0;
  const Disorder::Shape shapes[] = {{6, {"a", "b"}, 500, 100},
                                    {2, {"a", "b", "c", "d", "e", "f"}, 2000, 200},
                                    {4, {"a", "aa", "aaaaaaaa", "b"}, 10, 20}};
  for (const Disorder::Shape& shape : shapes) {
    step(std::to_string(shape.transactions) + " transactions on " +
         std::to_string(shape.keys.size()) + " keys, 40 times");
    for (int round = 0; round < 40; ++round) {
      Disorder disorder(random, shape);
      disorder.run(120);
      disorder.judge();
      committed += disorder.committed();
    }
  }
  CHECK_ABOUT("mvcc.time-to-live", committed > 20);  // most are in the way of each other
}

TEST_CASE("4d.h06 A client may die after any message, in any order of its keys", "[4d.h06]") {
  std::vector<std::string> order = {"a", "b", "c"};
  do {
    for (std::size_t sent = 0; sent <= 6; ++sent) {
      step("it locks " + order[0] + order[1] + order[2] + " and dies after " +
           std::to_string(sent) + " of 6 messages");
      Table table("a put 2@4 old; b put 2@4 old; c put 2@4 old");
      for (std::size_t i = 0; i < std::min<std::size_t>(sent, 3); ++i) {
        const Prewrite request{Timestamp{20}, "a", {{LockKind::put, order[i], "new"}}, 1000, false};
        table.apply(prewrite(*table.view(), request, {}));
      }
      const std::vector<std::string> commits = {"a", "c", "b"};  // the primary key first
      for (std::size_t i = 3; i < sent; ++i)
        table.apply(commit(*table.view(), {Timestamp{20}, Timestamp{30}, {commits[i - 3]}}));
      const auto status = table.apply(
          check_status(*table.view(), {"a", Timestamp{20}, {}, make_timestamp(5000), true}));
      const bool is_committed = status.state == CheckStatus::State::committed;
      CHECK_ABOUT("mvcc.status", is_committed == (sent > 3));
      const auto at = is_committed ? std::optional(status.commit) : std::nullopt;
      table.apply(resolve(*table.view(), {Timestamp{20}, at, order}));
      for (const std::string& key : order) {
        const Get::Answer answer = read(*table.view(), Get{key, newest, {}});
        CHECK_FALSE(answer.blocker.has_value());
        CHECK(answer.value == (is_committed ? "new" : "old"));
      }
    }
  } while (std::next_permutation(order.begin(), order.end()));
}

TEST_CASE("4d.h07 A transaction commits after every reader that was told to pass", "[4d.h07]") {
  Random random = Random::stream(37, "4d.h07");
  for (int round = 0; round < 50; ++round) {
    Table table("a put 2@4 old; a lock put 20 x");
    Timestamp highest{20};
    step("10 readers at random moments, and a commit after each");
    for (int i = 0; i < 10; ++i) {
      const Timestamp reader{22 + 2 * random.below(100)};
      const auto answer = table.apply(
          check_status(*table.view(), {"a", Timestamp{20}, reader, Timestamp{400}, false}));
      highest = std::max(highest, reader);
      check(answer.min_commit > highest, "a later promise does not take an earlier one back");
      const auto early = commit(*table.view(), {Timestamp{20}, highest, {"a"}});
      REQUIRE(early.answer.outcome == Commit::Outcome::too_early);
      REQUIRE(early.answer.min_commit == answer.min_commit);
    }
    const auto late = table.apply(commit(*table.view(), {Timestamp{20}, Timestamp{402}, {"a"}}));
    CHECK(late.outcome == Commit::Outcome::committed);
  }
}

TEST_CASE("4d.h08 Heartbeats in any order leave the longest life", "[4d.h08]") {
  Random random = Random::stream(38, "4d.h08");
  Table table("a lock put 20 x*300; b lock put 20 y of a");
  std::uint64_t longest = 1000;
  step("100 heartbeats, late ones among them");
  for (int i = 0; i < 100; ++i) {
    const std::uint64_t ttl_ms = random.below(1000 + 100 * static_cast<std::uint64_t>(i));
    longest = std::max(longest, ttl_ms);
    const auto answer = table.apply(heartbeat(*table.view(), {"a", Timestamp{20}, ttl_ms}));
    REQUIRE(answer.ttl_ms == longest);
  }
  step("the transaction commits, and nothing was lost");
  CHECK(table.apply(commit(*table.view(), {Timestamp{20}, Timestamp{30}, {"a", "b"}})).outcome ==
        Commit::Outcome::committed);
  CHECK(table.text() == "a put 20@30 x*300; b put 20@30 y");
}
