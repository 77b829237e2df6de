// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5f: the ends of the range of integers, cells that look alike, hundreds of ties, and pages that
// are joined in any order.
#include <patina/cluster/run_plan.hpp>
#include <testkit/catch.hpp>
#include <testkit/channel.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/orders.hpp>
#include <testkit/cluster/sql.hpp>
#include <testkit/rule.hpp>

#include <algorithm>
#include <cstdint>
#include <limits>
#include <string>
#include <utility>
#include <vector>

using namespace patina::cluster;
using patina::base::Random;
using testkit::step;
using testkit::cluster::order_key;
using testkit::cluster::sql_of;
using testkit::cluster::SqlTable;
using testkit::cluster::text_of;
using Kind = Measure::Kind;

namespace {

constexpr std::int64_t lowest = std::numeric_limits<std::int64_t>::min();
constexpr std::int64_t highest = std::numeric_limits<std::int64_t>::max();

Cell text(const char* of) { return std::string(of); }

// Puts a key before the cells of each row.
std::vector<Row> with_keys(std::vector<Row> rows) {
  for (std::size_t i = 0; i < rows.size(); ++i) rows[i].insert(rows[i].begin(), order_key(i));
  return rows;
}

// Each page has `size` rows, and behind each page comes one without rows.
std::string in_pages(const Plan& plan, const std::vector<Row>& rows, std::size_t size) {
  std::vector<Row> merged;
  for (std::size_t begin = 0; begin < rows.size(); begin += size) {
    const auto page = rows.begin() + static_cast<std::ptrdiff_t>(begin);
    const auto end = page + static_cast<std::ptrdiff_t>(std::min(size, rows.size() - begin));
    merged = merge(plan, std::move(merged), run(plan, {page, end}));
    merged = merge(plan, std::move(merged), run(plan, {}));
  }
  return text_of(finish(plan, std::move(merged)));
}

}  // namespace

TEST_CASE("5f.h01 A comparison orders null, integers and texts as SQLite does", "[5f.h01]") {
  const std::vector<Cell> cells = {Null{},  lowest,   lowest + 1, -1,        0,         1,
                                   highest, text(""), text("0"),  text("a"), text("aa")};
  std::vector<Row> rows;
  for (const Cell& each : cells) rows.push_back({each});
  rows = with_keys(std::move(rows));
  SqlTable judge(rows, 2);
  for (int comparison = 0; comparison < 6; ++comparison)
    for (const Cell& each : cells) {
      Plan plan;
      plan.columns = {0, 1};
      plan.where = {{1, static_cast<Comparison>(comparison), each}};
      step(sql_of(plan));
      REQUIRE(text_of(run(plan, rows)) == text_of(judge.select(plan)));
    }
}

TEST_CASE("5f.h02 A measure is exact from the lowest integer to the highest, and a sum wraps there",
          "[5f.h02]") {
  step("count, sum, min and max of the lowest and the highest integers, in pages of each size");
  constexpr std::int64_t large = std::int64_t{1} << 53;  // a double has no larger odd number
  const std::vector<Row> rows = with_keys({{text("Bern"), highest},
                                           {text("Lima"), highest},
                                           {text("Oslo"), lowest},
                                           {text("Pune"), Null{}},
                                           {text("Rome"), large},
                                           {text("Lima"), 1},
                                           {text("Oslo"), Null{}},
                                           {text("Rome"), 1}});
  const std::vector<Row> all = {{6, lowest + large, lowest, highest}};
  const std::vector<Row> groups = {{text("Bern"), 1, highest, highest, highest},
                                   {text("Lima"), 2, lowest, 1, highest},
                                   {text("Oslo"), 1, lowest, lowest, lowest},
                                   {text("Pune"), 0, Null{}, Null{}, Null{}},
                                   {text("Rome"), 2, large + 1, 1, large}};
  Plan plan;
  plan.measures = {{Kind::count, 2}, {Kind::sum, 2}, {Kind::min, 2}, {Kind::max, 2}};
  for (std::size_t size = 1; size <= rows.size(); ++size) {
    plan.columns = {};
    CHECK(in_pages(plan, rows, size) == text_of(all));
    plan.columns = {1};
    CHECK(in_pages(plan, rows, size) == text_of(groups));
  }
}

TEST_CASE("5f.h03 Of many rows that are equal in the plan's order, a limit gives the first keys",
          "[5f.h03]") {
  std::vector<Row> rows;
  for (std::int64_t i = 0; i < 120; ++i) rows.push_back({i % 2, i % 3 == 0 ? Cell() : Cell(i % 3)});
  rows = with_keys(std::move(rows));
  SqlTable judge(rows, 3);
  Plan plan;
  plan.columns = {0, 1, 2};
  const std::vector<std::vector<Order>> orders = {
      {{1, true}}, {{2, false}}, {{2, true}, {1, false}}};
  for (const std::vector<Order>& order : orders)
    for (const std::uint64_t limit : {0, 1, 45, 119}) {
      plan.order = order;
      plan.limit = limit;
      step(sql_of(plan));
      for (const std::size_t size : {1, 7, 64})
        REQUIRE(in_pages(plan, rows, size) == text_of(judge.select(plan)));
    }
}

TEST_CASE("5f.h04 Rows are one group only if all their cells are equal, whatever page they are on",
          "[5f.h04]") {
  const std::vector<Row> once = {
      {text("ab"), text("c")}, {text("a"), text("bc")}, {Null{}, text("")}, {text(""), Null{}},
      {Null{}, Null{}},        {0, text("0")},          {text("0"), 0},     {text("null"), Null{}}};
  std::vector<Row> rows = once;
  step("each pair of cells comes once among the first rows, and once among the last");
  rows.insert(rows.end(), once.rbegin(), once.rend());
  rows = with_keys(std::move(rows));
  SqlTable judge(rows, 3);
  Plan plan;
  plan.columns = {1, 2};
  plan.measures = {{Kind::count, 0}, {Kind::min, 0}, {Kind::max, 0}};
  for (const std::uint64_t limit : {std::uint64_t{3}, Plan::no_limit}) {
    plan.limit = limit;
    for (std::size_t size = 1; size <= rows.size(); ++size)
      REQUIRE(in_pages(plan, rows, size) == text_of(judge.select(plan)));
  }
}

TEST_CASE("5f.h05 Pages that lie side by side may be joined in any order", "[5f.h05]") {
  Random random = Random::stream(testkit::seed(), "pages in any order");
  for (int table = 0; table < 10; ++table) {
    std::vector<Row> rows;
    for (std::uint64_t i = random.below(100); i > 0; --i)
      rows.push_back(testkit::cluster::drawn_order(random));
    rows = with_keys(std::move(rows));
    SqlTable judge(rows, testkit::cluster::order_columns);
    for (int i = 0; i < 20; ++i) {
      const Plan plan = testkit::cluster::drawn_plan(random);
      std::vector<std::vector<Row>> parts = {run(plan, {})};
      for (auto page = rows.begin(); page != rows.end();) {
        const auto left = static_cast<std::uint64_t>(rows.end() - page);
        const auto end =
            page + static_cast<std::ptrdiff_t>(random.below(std::min<std::uint64_t>(left, 20) + 1));
        parts.push_back(run(plan, {page, end}));
        page = end;
      }
      while (parts.size() > 1) {
        const auto left =
            parts.begin() + static_cast<std::ptrdiff_t>(random.below(parts.size() - 1));
        *left = merge(plan, std::move(*left), std::move(*(left + 1)));
        parts.erase(left + 1);
      }
      testkit::step_about("plan.sql", "in one page: " + sql_of(plan));
      REQUIRE(text_of(finish(plan, run(plan, rows))) == text_of(judge.select(plan)));
      step("the same plan in several pages");
      REQUIRE(text_of(finish(plan, parts.front())) == text_of(judge.select(plan)));
    }
  }
}
