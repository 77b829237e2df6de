// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4c: how many rows both phases read and write. The bounds leave room for other ways.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/counting_view.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/mvcc/commit.hpp>
#include <patina/mvcc/prewrite.hpp>

#include <string>
#include <vector>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::CountingView;
using testkit::mvcc::Table;

namespace {

const std::vector<std::string> keys = {"a", "b", "c", "d"};

Prewrite request(Timestamp start, const std::string& value, bool is_whole) {
  Prewrite request{start, "a", {}, 1000, is_whole};
  for (const std::string& key : keys) request.mutations.push_back({LockKind::put, key, value});
  return request;
}

// Requests that fail, or that are repeated, must not read the older versions either.
void check_work_in_any_state() {
  std::string past;
  for (int i = 1; i <= 100; ++i)
    past += "a put " + std::to_string(4 * i) + "@" + std::to_string(4 * i + 2) + " v;";
  for (const std::string rows : {"a lock put 1000 x", "a put 1000@1010 x", "a rollback 1000",
                                 "a put 990@1006 y", "a lock put 990 y", "a rollback 1002"}) {
    step("in a new table, a has 100 old versions, and then this row: " + rows);
    const Table table(past + rows);
    const auto view = table.view();
    for (const bool is_whole : {false, true}) {
      step(is_whole ? "prewrite a in one phase at 1000" : "prewrite a at 1000");
      const CountingView counted(*view);
      const Prewrite one_key{Timestamp{1000}, "a", {{LockKind::put, "a", "x"}}, 1000, is_whole};
      static_cast<void>(prewrite(counted, one_key, {}));
      CHECK(counted.moves() <= 40);
    }
    step("instead, commit a at 1010");
    const CountingView counted(*view);
    static_cast<void>(commit(counted, {Timestamp{1000}, Timestamp{1010}, {"a"}}));
    CHECK(counted.moves() <= 40);
  }
}

std::size_t bytes_of(const patina::storage::Batch& batch) { return encode(batch).size(); }

}  // namespace

TEST_CASE("4c.21 The work of both phases does not grow with the older versions of a key",
          "[4c.21]") {
  step("write 500 versions of each of 4 keys");
  Table table;
  for (const std::string& key : keys)
    for (int i = 1; i <= 500; ++i)
      table.add(key + " put " + std::to_string(4 * i) + "@" + std::to_string(4 * i + 2) + " v");
  for (const bool is_whole : {true, false}) {
    const Timestamp start{is_whole ? 3000u : 4000u};
    step("prewrite the keys" + std::string(is_whole ? ", and commit them at once" : ""));
    const auto view = table.view();
    const CountingView counted(*view);
    CHECK_ABOUT("mvcc.conflict",
                !table.apply(prewrite(counted, request(start, "x", is_whole), {})).conflict);
    CHECK(counted.moves() <= 40);
  }
  for (const std::string times : {"once", "twice"}) {
    step("commit them " + times);
    const auto view = table.view();
    const CountingView counted(*view);
    const auto answer = table.apply(commit(counted, {Timestamp{4000}, Timestamp{4010}, keys}));
    CHECK_ABOUT("mvcc.commit", answer.outcome == Commit::Outcome::committed);
    CHECK(counted.moves() <= 40);
  }
  check_work_in_any_state();
}

TEST_CASE("4c.22 Both phases write two rows for a key at most, and a long value once", "[4c.22]") {
  for (const std::size_t size : {10u, 50000u}) {
    step("prewrite 4 keys with values of " + std::to_string(size) + " bytes");
    Table table;
    const std::string value(size, 'x');
    const auto locked = prewrite(*table.view(), request(Timestamp{20}, value, false), {});
    CHECK(locked.batch.changes().size() <= 2 * keys.size());
    CHECK(bytes_of(locked.batch) <= keys.size() * (size + 500));
    table.apply(locked);
    step("commit them");
    const auto committed = commit(*table.view(), {Timestamp{20}, Timestamp{30}, keys});
    CHECK(committed.batch.changes().size() <= 2 * keys.size());
    CHECK(bytes_of(committed.batch) <= keys.size() * 500);
  }
}

TEST_CASE("4c.25 A request that has nothing to change, or can't succeed, writes nothing",
          "[4c.25]") {
  for (const std::string rows :
       {"a lock put 20 x; b lock put 20 x; c lock put 20 x; d lock put 20 x", "d rollback 20",
        "a put 20@30 x; b put 20@30 x; c put 20@30 x; d put 20@30 x", "b put 22@24 y",
        "c lock put 10 y"}) {
    const Table table(rows);
    step("prewrite a, b, c and d, where there are these rows: " + rows);
    const auto view = table.view();
    CHECK(prewrite(*view, request(Timestamp{20}, "x", false), {}).batch.is_empty());
    if (rows.starts_with("a lock")) continue;
    step("commit these keys");
    CHECK(commit(*view, {Timestamp{20}, Timestamp{30}, keys}).batch.is_empty());
  }
  step("send requests that name no key");
  const Table table("a lock put 20 x");
  CHECK(prewrite(*table.view(), {Timestamp{20}, "a", {}, 1000, false}, {}).batch.is_empty());
  CHECK(commit(*table.view(), {Timestamp{20}, Timestamp{30}, {}}).batch.is_empty());
}
