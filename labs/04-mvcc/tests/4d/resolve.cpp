// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4d: locks that a client left, and whoever meets them.
#include <testkit/catch.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/mvcc/commit.hpp>
#include <patina/mvcc/prewrite.hpp>
#include <patina/mvcc/resolve.hpp>
#include <patina/mvcc/status.hpp>

#include <optional>
#include <string>
#include <vector>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::Table;

namespace {

const std::string locked =
    "a lock put 20 x; a put 2@4 old; b lock erase 20; b put 2@4 old; c lock put 20 z*300";

void resolve(Table& table, std::optional<Timestamp> commit, std::vector<std::string> keys) {
  step(commit ? "the transaction was committed at " + to_string(*commit) +
                    ": commit the leftover locks too"
              : "the transaction was rolled back: roll the leftover locks back too");
  table.apply(patina::mvcc::resolve(*table.view(), {Timestamp{20}, commit, std::move(keys)}));
}

// Reads a key at 60, and settles the locks that it meets, as a client does.
std::string read_through(Table& table, const std::string& key) {
  for (int tries = 0; tries < 3; ++tries) {
    const Get::Answer answer = read(*table.view(), Get{key, Timestamp{60}, {}});
    if (!answer.blocker) return answer.value.value_or("none");
    step("a reader meets the lock on " + key + ", and asks the primary key");
    const Timestamp now = make_timestamp(5000);
    const CheckStatus::Answer status = table.apply(check_status(
        *table.view(), {answer.blocker->lock.primary, Timestamp{20}, Timestamp{60}, now, true}));
    const bool is_committed = status.state == CheckStatus::State::committed;
    resolve(table, is_committed ? std::optional(status.commit) : std::nullopt, {key});
  }
  return "blocked";
}

}  // namespace

TEST_CASE("4d.12 Leftover locks are committed if their primary key is committed", "[4d.12]") {
  Table table(locked);
  resolve(table, Timestamp{30}, {"a", "b", "c"});
  const std::string rows =
      "a put 20@30 x; a put 2@4 old; b erase 20@30; b put 2@4 old; c put 20@30 z*300";
  CHECK(table.text() == rows);
  step("the same request arrives again");
  resolve(table, Timestamp{30}, {"a", "b", "c"});
  CHECK(table.text() == rows);
}

TEST_CASE("4d.13 Leftover locks are rolled back if their primary key is rolled back", "[4d.13]") {
  Table table(locked);
  resolve(table, std::nullopt, {"a", "b", "c"});
  CHECK(table.text() ==
        "a rollback 20; a put 2@4 old; b rollback 20; b put 2@4 old; c rollback 20");
}

TEST_CASE("4d.14 Resolve changes no key that the transaction has not locked", "[4d.14]") {
  const std::string rows =
      "a lock put 30 y; b put 20@30 x; c rollback 20; d put 2@4 old; e lock put 10 y";
  const std::optional<Timestamp> outcomes[] = {std::nullopt, Timestamp{30}};
  for (const std::optional<Timestamp>& commit : outcomes) {
    Table table(rows + "; f lock put 20 x");
    resolve(table, commit, {"a", "b", "c", "d", "e", "f", "f", "g"});
    CHECK(table.text() == rows + (commit ? "; f put 20@30 x" : "; f rollback 20"));
  }
}

TEST_CASE("4d.15 After whichever message a client dies, readers see all of its writes or none",
          "[4d.15]") {
  for (const bool is_primary_first : {true, false})
    for (std::size_t sent = 0; sent <= 4; ++sent) {
      step("the client dies after " + std::to_string(sent) + " of 4 messages");
      Table table("a put 2@4 old; b put 2@4 old");
      const std::vector<std::string> order = is_primary_first ? std::vector<std::string>{"a", "b"}
                                                              : std::vector<std::string>{"b", "a"};
      for (std::size_t i = 0; i < sent && i < 2; ++i) {
        const Prewrite request{Timestamp{20}, "a", {{LockKind::put, order[i], "new"}}, 1000, false};
        table.apply(prewrite(*table.view(), request, {}));
      }
      if (sent > 2) table.apply(commit(*table.view(), {Timestamp{20}, Timestamp{30}, {"a"}}));
      if (sent > 3) table.apply(commit(*table.view(), {Timestamp{20}, Timestamp{30}, {"b"}}));
      const std::string expected = sent > 2 ? "new" : "old";
      CHECK(read_through(table, "b") == expected);
      CHECK(read_through(table, "a") == expected);
    }
}

TEST_CASE("4d.33 Resolve changes only the keys that it names, and not their primary key",
          "[4d.33]") {
  Table table("a lock put 20 x; b lock put 20 y; c lock put 20 z");
  resolve(table, std::nullopt, {"b"});
  CHECK(table.text() == "a lock put 20 x; b rollback 20; c lock put 20 z");
}
