// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5f: what a plan makes of rows. They are a town, a price and a note behind each key.
#include <patina/cluster/run_plan.hpp>
#include <testkit/catch.hpp>
#include <testkit/channel.hpp>
#include <testkit/check.hpp>
#include <testkit/cluster/mixed_rows.hpp>
#include <testkit/cluster/noted_plans.hpp>
#include <testkit/cluster/orders.hpp>
#include <testkit/cluster/plan_cases.hpp>
#include <testkit/cluster/sql.hpp>
#include <testkit/rule.hpp>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

using namespace patina::cluster;
using testkit::step;
using testkit::cluster::text_of;
using Kind = Measure::Kind;

namespace {

using testkit::noted_plans::finish;
using testkit::noted_plans::merge;
using testkit::noted_plans::run;

std::vector<Row> orders() {
  const auto row = [](const char* key, const char* town, Cell price, Cell note) {
    return Row{std::string(key), std::string(town), std::move(price), std::move(note)};
  };
  return {row("a", "Oslo", 7, Null{}), row("b", "Lima", 3, std::string("gift")),
          row("c", "Oslo", Null{}, std::string("gift")), row("d", "Bern", 7, Null{}),
          row("e", "Lima", 9, Null{})};
}

// The result over all rows, if the first `cut` of them are a page of their own.
std::string result(const Plan& plan, std::size_t cut = 0) {
  const std::vector<Row> all = orders();
  const auto middle = all.begin() + static_cast<std::ptrdiff_t>(cut);
  std::vector<Row> merged = run(plan, {all.begin(), middle});
  merged = merge(plan, std::move(merged), run(plan, {middle, all.end()}));
  return text_of(finish(plan, std::move(merged)));
}

std::vector<Row> drawn_rows(patina::base::Random& random) {
  std::vector<Row> rows;
  for (std::uint64_t i = random.below(30); i > 0; --i) {
    const Row cells = testkit::cluster::drawn_order(random);
    Row& row = rows.emplace_back(Row{testkit::cluster::order_key(i)});
    row.insert(row.end(), cells.begin(), cells.end());
  }
  std::reverse(rows.begin(), rows.end());  // in the order of their keys
  return rows;
}

std::vector<Row> in_pages(const Plan& plan, const std::vector<Row>& rows,
                          patina::base::Random& random) {
  std::vector<Row> merged;
  for (auto page = rows.begin(); page != rows.end();) {
    const auto left = static_cast<std::uint64_t>(rows.end() - page);
    const auto end = page + static_cast<std::ptrdiff_t>(1 + random.below(left));
    merged = merge(plan, std::move(merged), run(plan, {page, end}));
    page = end;
  }
  return finish(plan, std::move(merged));
}

TEST_CASE("5f.01 A plan chooses the rows for which all conditions hold", "[5f.01]") {
  Plan plan;
  plan.columns = {0};
  step("prices from 7 on");
  plan.where = {{2, Comparison::at_least, 7}};
  CHECK(text_of(run(plan, orders())) == "('a') ('d') ('e')");
  step("and not from Oslo");
  plan.where.push_back({1, Comparison::unequal, std::string("Oslo")});
  CHECK(text_of(run(plan, orders())) == "('d') ('e')");
}

TEST_CASE("5f.02 A comparison with null never holds", "[5f.02]") {
  Plan plan;
  plan.columns = {0};
  step("c has no price: is it below 100, or is it not 7?");
  plan.where = {{2, Comparison::less, 100}};
  CHECK(text_of(run(plan, orders())) == "('a') ('b') ('d') ('e')");
  plan.where = {{2, Comparison::unequal, 7}};
  CHECK(text_of(run(plan, orders())) == "('b') ('e')");
  step("is its price equal to null?");
  plan.where = {{2, Comparison::equal, Null{}}};
  CHECK(text_of(run(plan, orders())) == "no rows");
}

TEST_CASE("5f.03 The result has the columns of the plan, in the plan's order", "[5f.03]") {
  step("columns 2, 0 and 3 of the orders from Lima");
  Plan plan;
  plan.where = {{1, Comparison::equal, std::string("Lima")}};
  plan.columns = {2, 0, 3};
  CHECK(text_of(run(plan, orders())) == "(3, 'b', 'gift') (9, 'e', null)");
}

TEST_CASE("5f.04 A measure leaves out nulls", "[5f.04]") {
  Plan plan;
  plan.measures = {{Kind::count, 2}, {Kind::sum, 2}, {Kind::min, 2}, {Kind::max, 2}};
  step("of five orders, one has no price");
  for (std::size_t cut = 0; cut <= 5; ++cut) CHECK(result(plan, cut) == "(4, 26, 3, 9)");
}

TEST_CASE("5f.05 Each group of rows has a row in the result", "[5f.05]") {
  step("count and sum for each town, with the rows in two pages that are cut anywhere");
  Plan plan;
  plan.columns = {1};
  plan.measures = {{Kind::count, 0}, {Kind::sum, 2}};
  for (std::size_t cut = 0; cut <= 5; ++cut)
    CHECK(result(plan, cut) == "('Bern', 1, 7) ('Lima', 2, 12) ('Oslo', 2, 7)");
}

TEST_CASE("5f.06 A limit gives the first rows in the plan's order, and equal ones by their keys",
          "[5f.06]") {
  step("the three highest prices, with the rows in two pages that are cut anywhere");
  Plan plan;
  plan.columns = {0, 2};
  plan.order = {{1, true}};
  plan.limit = 3;
  for (std::size_t cut = 0; cut <= 5; ++cut)
    CHECK(result(plan, cut) == "('e', 9) ('a', 7) ('d', 7)");
  step("one page alone gives no more rows than that");
  CHECK(run(plan, orders()).size() == 3);
}

TEST_CASE("5f.07 A limit counts groups when all rows are in them", "[5f.07]") {
  Plan plan;
  plan.columns = {1};
  plan.measures = {{Kind::sum, 2}};
  plan.order = {{1, true}};
  plan.limit = 1;
  step("Lima has the highest sum, but not on the first page");
  for (std::size_t cut = 0; cut <= 5; ++cut) CHECK(result(plan, cut) == "('Lima', 12)");
}

TEST_CASE("5f.08 A measure of no rows is null, and their count is 0", "[5f.08]") {
  step("no order has a price above 100");
  Plan plan;
  plan.where = {{2, Comparison::greater, 100}};
  plan.measures = {{Kind::count, 0}, {Kind::sum, 2}, {Kind::min, 2}, {Kind::max, 2}};
  CHECK(result(plan, 2) == "(0, null, null, null)");
  step("but there is no group without rows");
  plan.columns = {1};
  CHECK(result(plan, 2) == "no rows");
}

TEST_CASE("5f.09 Every plan gives what SQLite's SELECT gives, however its rows come in pages",
          "[5f.09]") {
  patina::base::Random random(testkit::seed());
  int same = 0;
  for (std::uint64_t table = 0; table < 35; ++table) {
    const bool is_mixed = table >= 20;
    const std::vector<Row> rows =
        is_mixed ? testkit::cluster::mixed_rows(random, 3 * (table - 19)) : drawn_rows(random);
    testkit::cluster::SqlTable judge(rows, testkit::cluster::order_columns);
    for (int i = 0; i < 50; ++i) {
      const Plan plan =
          is_mixed ? testkit::cluster::mixed_plan(random) : testkit::cluster::drawn_plan(random);
      const std::string found = text_of(in_pages(plan, rows, random));
      const std::string expected = text_of(judge.select(plan));
      same += found == expected ? 1 : 0;
      if (found == expected) continue;
      step("the table has the rows " + text_of(rows));
      testkit::step_about("plan.sql", "in one page: " + testkit::cluster::sql_of(plan));
      REQUIRE(text_of(finish(plan, run(plan, rows))) == expected);
      step("the same plan in several pages, whose results are merged");
      REQUIRE(found == expected);
    }
  }
  CHECK(same == 1750);
}

TEST_CASE("5f.25 Each run, merge and finish of any plan gives what the contract says", "[5f.25]") {
  using Rows = std::vector<Row>;
  testkit::cluster::check_plan_functions(
      {[](const Plan& plan, const Rows& rows) { return patina::cluster::run(plan, rows); },
       [](const Plan& plan, Rows left, Rows right) {
         return patina::cluster::merge(plan, std::move(left), std::move(right));
       },
       [](const Plan& plan, Rows rows) { return patina::cluster::finish(plan, std::move(rows)); }});
}

}  // namespace
