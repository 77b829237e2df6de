// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4h, kept apart: other keys, other orders, and two that look after one dead client.
#include <patina/mvcc/async_commit.hpp>
#include <testkit/catch.hpp>

#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/mvcc_world.hpp>
#include <testkit/mvcc/spin_limit.hpp>
#include <testkit/mvcc/subject.hpp>
#include <testkit/mvcc/subject_async.hpp>
#include <testkit/mvcc/table.hpp>

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

using namespace testkit;
using namespace patina::mvcc;
using namespace std::chrono_literals;
using patina::Task;
using testkit::mvcc::Table;
using Kind = TransactionOutcome::Kind;

namespace {

using Keys = std::vector<std::string>;

const Keys four = {"a", "b", "c", "d"};

Task<TransactionOutcome> put_all(Service& service, std::string value) {
  auto transaction = co_await subject::Transaction::begin(service);
  for (const std::string& key : four) transaction->put(key, value);
  co_return co_await transaction->commit();
}

Task<std::string> scan_all(Service& service, bool is_backward) {
  auto transaction = co_await subject::Transaction::begin(service);
  const Range range("a", "e", Range::no_limit, is_backward);
  const auto pairs = co_await transaction->scan(range);
  std::string text;
  if (!pairs.has_value()) co_return "unreachable";
  for (const Pair& pair : *pairs) text += pair.value;
  co_return text;
}

Prewrite part_of(Timestamp start, const std::string& key) {
  return {start, "a", {{LockKind::put, key, "2"}}, 1000, false, Keys{"b", "c", "d"}, newest};
}

}  // namespace

TEST_CASE("4h.h01 Long values and erased keys are locked by async commit, too", "[4h.h01]") {
  step("prewrite a long value and an erase; the primary key is the second one");
  Table table("k erase 2@4; m put 2@4 x*300");
  const Prewrite request{Timestamp{20},
                         "m",
                         {{LockKind::put, "k", std::string(400, 'y')}, {LockKind::erase, "m", ""}},
                         1000,
                         false,
                         Keys{"k"},
                         Timestamp{900}};
  const auto answer = table.apply(prewrite_async(*table.view(), request, Timestamp{70}));
  CHECK(answer.min_commit > Timestamp{70});
  CHECK_ABOUT("mvcc.prewrite",
              table.text() ==
                  "k lock put 20 y*400 of m; k erase 2@4; m lock erase 20 of m; m put 2@4 x*300");
  CHECK_ABOUT("async.status", async_lock_on(*table.view(), "m")->secondaries == Keys{"k"});
  CHECK_ABOUT("async.status", async_lock_on(*table.view(), "k")->secondaries == Keys{});
  CHECK(async_lock_on(*table.view(), "k")->min_commit > Timestamp{70});
}

TEST_CASE("4h.h02 If only the last key was locked, nothing is committed, and nothing later",
          "[4h.h02]") {
  for (const std::chrono::seconds later : {0s, 60s}) {
    MvccWorld world;
    subject::AsyncCommits others(world.wire, world.executor);
    CHECK(world.run(put_all(others, "1")).kind == Kind::committed);
    const Timestamp start = world.store.timestamp_now();
    REQUIRE(world.store.execute_now(part_of(start, "d")).has_value());
    world.run(patina::sleep_for(later));
    step("others read, " + std::to_string(later.count()) + " seconds later");
    CHECK(world.run(scan_all(others, false)) == "1111");
    step("the prewrites of the other keys come after all");
    for (const std::string& key : four)
      REQUIRE(world.store.execute_now(part_of(start, key)).has_value());
    world.run(patina::sleep_for(60s));
    CHECK(world.run(scan_all(others, true)) == "1111");
    CHECK(world.locks() == 0);
  }
}

TEST_CASE("4h.h03 Scans in both directions see an async commit before its locks are records",
          "[4h.h03]") {
  step("commit four keys whose locks stay; then another client scans them");
  for (const bool is_backward : {false, true}) {
    MvccWorld world;
    Wire clean(world.store);
    subject::AsyncCommits client(world.wire, world.executor), others(clean, world.executor);
    CHECK(world.run(put_all(others, "1")).kind == Kind::committed);
    world.wire.on_request = [](const Request& request, int) {
      return std::holds_alternative<Resolve>(request) ? Wire::lose_request : Wire::arrives;
    };
    CHECK(world.run(put_all(client, "2")).kind == Kind::committed);
    CHECK(world.locks() == 4);
    CHECK(world.run(scan_all(others, is_backward)) == "2222");
    CHECK(world.locks() == 0);
  }
}

// Two readers look after one dead client, and the first dies before its request `number`. The
// prewrites of the four keys arrive before the requests in `before`, of both readers together.
static std::string settled_by_two(const std::array<int, 4>& before, int number) {
  MvccWorld world;
  limit_spinning(world, world.wire);
  subject::AsyncCommits readers(world.wire, world.executor);
  const Timestamp start = world.store.timestamp_now();
  world.run(patina::sleep_for(5s));
  bool has_died = false;
  world.wire.on_request = [&](const Request&, int sent) {
    const int at = sent + (has_died && sent >= number ? 1 : 0);
    for (std::size_t i = 0; i < four.size(); ++i)
      if (before[i] == at) static_cast<void>(world.store.execute_now(part_of(start, four[i])));
    if (sent != number || has_died) return Wire::arrives;
    has_died = true;
    return Wire::die;
  };
  try {
    static_cast<void>(world.run(scan_all(readers, false)));
  } catch (const Wire::Died&) {
  }
  has_died = true;  // there is one more reader, and that one lives
  world.run(patina::sleep_for(60s));
  const std::string seen = world.run(scan_all(readers, false));
  world.wire.on_request = nullptr;
  for (const std::string& key : four)
    static_cast<void>(world.store.execute_now(part_of(start, key)));
  world.run(patina::sleep_for(60s));
  const std::string last = world.run(scan_all(readers, true));
  const bool is_fine = last == "2222" || (last.empty() && seen.empty());
  return is_fine && (seen.empty() || seen == "2222") ? last : "first " + seen + ", then " + last;
}

TEST_CASE("4h.h04 A reader that dies while it settles a dead client leaves the rest to the next",
          "[4h.h04]") {
  int committed = 0, rolled_back = 0;
  for (int order = 0; order < 3 * 3 * 3 * 3 * 5; ++order) {
    const std::array<int, 4> before = {order % 3, order / 3 % 3, order / 9 % 3, order / 27 % 3};
    step("four prewrites arrive in order " + std::to_string(order % 81) +
         ", and the first reader dies before its request " + std::to_string(order / 81));
    const std::string last = settled_by_two(before, order / 81);
    testkit::check(last.empty() || last == "2222",
                   "others see all new values or none, but they see " + last);
    ++(last.empty() ? rolled_back : committed);
  }
  step("some were committed, and some were rolled back");
  CHECK(committed > 0);
  CHECK(rolled_back > 0);
}

TEST_CASE("4h.h05 A transaction that falls back after its first lock commits in two phases",
          "[4h.h05]") {
  MvccWorld world;
  Wire clean(world.store);
  subject::AsyncCommits client(world.wire, world.executor), others(clean, world.executor);
  CHECK(world.run(put_all(others, "1")).kind == Kind::committed);
  bool is_cut = true;
  world.wire.on_request = [&](const Request& request, int number) {
    if (number == 0) return Wire::arrive_in_part;
    return is_cut && std::holds_alternative<Commit>(request) ? Wire::lose_request : Wire::arrives;
  };
  step("one key is locked; then somebody reads at a moment that is a minute ahead");
  auto committing = world.executor.spawn(put_all(client, "2"));
  world.executor.run_until_stalled();
  const Timestamp ahead = make_timestamp(milliseconds_of(world.store.timestamp_now()) + 60'000);
  static_cast<void>(world.store.execute_now(Get{"b", ahead, {}}));
  step("all keys are locked, but the commit gets lost; others pass the locks");
  world.run(patina::sleep_for(100ms));
  CHECK(world.locks() == 4);
  CHECK(world.run(scan_all(others, false)) == "1111");
  is_cut = false;
  CHECK(world.run(std::move(committing)).kind == Kind::committed);
  CHECK(world.wire.count<Commit>() > 0);
  CHECK(world.run(scan_all(others, false)) == "2222");
  CHECK(world.locks() == 0);
}
