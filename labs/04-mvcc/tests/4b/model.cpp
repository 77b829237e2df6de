// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4b: random histories, read back at every moment. A std::map of maps says what is right.
#include <testkit/catch.hpp>
#include <testkit/mvcc/checks.hpp>
#include <testkit/mvcc/table.hpp>

#include <patina/base/random.hpp>
#include <patina/mvcc/scan.hpp>

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

using namespace patina::mvcc;
using testkit::step;
using testkit::mvcc::short_text;
using testkit::mvcc::Table;

namespace {

using Values = std::map<std::string, std::string>;

const std::vector<std::string> keys = {"", "a", "aa", "aaaaaaaa", "aaaaaaaab", "ab", "b"};

// One transaction after the other: it puts, erases, or is rolled back.
struct History {
  Table table;
  std::vector<Values> at = {{}, {}};  // all values, by timestamp

  explicit History(patina::base::Random& random) {
    Values values;
    for (std::uint64_t start = 2; start <= 120; start += 2) {
      const std::string& key = keys[1 + random.below(keys.size() - 1)];
      const std::string versions =
          to_string(Timestamp{start}) + "@" + to_string(Timestamp{start + 1});
      at.push_back(values);
      if (const std::uint64_t size = 200 + start; random.chance(3, 5)) {
        table.add(key + " put " + versions + " x*" + std::to_string(size));
        values[key] = std::string(size, 'x');
      } else if (random.chance(1, 2)) {
        table.add(key + " erase " + versions);
        values.erase(key);
      } else {
        table.add(key + " rollback " + std::to_string(start));
      }
      at.push_back(values);
    }
  }
};

Values expected_in(const Values& values, const Scan& scan) {
  Values expected;
  for (const auto& [key, value] : values)
    if (key >= scan.begin && (!scan.end || key < *scan.end)) expected.emplace(key, value);
  return expected;
}

}  // namespace

TEST_CASE("4b.17 Reads and scans at any timestamp give the same as a simple model", "[4b.17]") {
  patina::base::Random random(testkit::seed());
  for (int round = 0; round < 5; ++round) {
    step("60 random transactions, one after the other");
    const History history(random);
    const auto view = history.table.view();
    // Only a read that differs from the model is told, with the rows of its key.
    const auto compare = [&](const std::string& key, std::uint64_t at, const std::string& how,
                             const std::optional<std::string>& value, const Values& model) {
      const auto found = model.find(key);
      const auto expected = found == model.end() ? std::nullopt : std::optional(found->second);
      if (value == expected) return;
      std::istringstream rows(history.table.text());
      for (std::string row; std::getline(rows >> std::ws, row, ';');)
        if (row.starts_with(key + " ")) step("there is this row: " + row);
      step("look for \"" + key + "\" at " + std::to_string(at) + " with " + how);
      REQUIRE(short_text(value.value_or("none")) == short_text(expected.value_or("none")));
    };
    for (std::uint64_t at = 0; at < history.at.size(); ++at) {
      const Values& values = history.at[at];
      for (const std::string& key : keys)
        compare(key, at, "a Get", read(*view, Get{key, Timestamp{at}, {}}).value, values);
      Scan scan;
      scan.at = Timestamp{at};
      scan.is_backward = random.chance(1, 2);
      scan.begin = keys[random.below(keys.size())];
      if (random.chance(1, 2)) scan.end = keys[random.below(keys.size())];
      const testkit::RuleScope scope("mvcc.scan");
      const std::string how = std::string(scan.is_backward ? "a backward" : "a forward") +
                              " scan of [" + scan.begin + ", " + scan.end.value_or("the end") + ")";
      Values rows;
      for (Scan::Row& row : read(*view, scan).rows) rows.emplace(row.key, row.value);
      const Values expected = expected_in(values, scan);
      for (const auto& [key, value] : rows) compare(key, at, how, value, expected);
      for (const auto& [key, value] : expected)
        if (!rows.contains(key)) compare(key, at, how, std::nullopt, expected);
    }
  }
  CHECK(read(*Table("a put 2@4 x").view(), Get{"a", newest, {}}).value == "x");
}
