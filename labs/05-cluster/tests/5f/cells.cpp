// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 5f: edge cases of each comparison and each measure (aggregate function), and the partial results
// of run and merge before finish.
#include <patina/cluster/run_plan.hpp>
#include <testkit/catch.hpp>
#include <testkit/cluster/noted_plans.hpp>
#include <testkit/cluster/sql.hpp>
#include <testkit/rule.hpp>

#include <cstdint>
#include <limits>
#include <string>
#include <utility>
#include <vector>

using namespace patina::cluster;
using namespace std::string_literals;
using testkit::step;
using testkit::cluster::text_of;

namespace {

using testkit::noted_plans::finish;
using testkit::noted_plans::merge;
using testkit::noted_plans::run;

constexpr std::int64_t int_max = std::numeric_limits<std::int64_t>::max();

// Makes one row for each cell. Column 0 holds the key (a, b, c, ...), and column 1 the cell.
std::vector<Row> column_of(const std::vector<Cell>& cells) {
  std::vector<Row> rows;
  rows.reserve(cells.size());
  for (const Cell& cell : cells)
    rows.push_back({std::string(1, static_cast<char>('a' + rows.size())), cell});
  return rows;
}

std::string chosen(const std::vector<Cell>& cells, Comparison comparison, Cell with) {
  Plan plan;
  plan.where = {{1, comparison, std::move(with)}};
  plan.columns = {1};
  return text_of(run(plan, column_of(cells)));
}

std::string measure(Measure::Kind kind, const std::vector<Cell>& cells) {
  Plan plan;
  plan.measures = {{kind, 1}};
  return text_of(finish(plan, run(plan, column_of(cells))));
}

TEST_CASE("5f.15 Each comparison holds for the cells that its name says", "[5f.15]") {
  step("compare 4, 5 and 6 with 5");
  CHECK(chosen({4, 5, 6}, Comparison::equal, 5) == "(5)");
  CHECK(chosen({4, 5, 6}, Comparison::unequal, 5) == "(4) (6)");
  CHECK(chosen({4, 5, 6}, Comparison::less, 5) == "(4)");
  CHECK(chosen({4, 5, 6}, Comparison::at_most, 5) == "(4) (5)");
  CHECK(chosen({4, 5, 6}, Comparison::greater, 5) == "(6)");
  CHECK(chosen({4, 5, 6}, Comparison::at_least, 5) == "(5) (6)");
  step("the difference of two integers may overflow, and their order still counts");
  CHECK(chosen({int_max}, Comparison::less, -5) == "no rows");
  CHECK(chosen({-int_max}, Comparison::greater, 5) == "no rows");
  step("every integer is less than every text, and equal to none");
  CHECK(chosen({5, "5"s}, Comparison::less, "0"s) == "(5)");
  CHECK(chosen({5, "5"s}, Comparison::unequal, 5) == "('5')");
}

TEST_CASE("5f.16 A null constant matches no row, and a cell that a row lacks is null", "[5f.16]") {
  step("the constant of the condition is null, and the cells are not");
  CHECK(chosen({5, "x"s}, Comparison::unequal, Null{}) == "no rows");
  CHECK(chosen({5, "x"s}, Comparison::greater, Null{}) == "no rows");
  testkit::step_about("plan.columns", "the rows end before column 7");
  Plan plan;
  plan.columns = {7, 0};
  CHECK(text_of(run(plan, column_of({5}))) == "(null, 'a')");
  step("a condition is about column 7");
  plan.where = {{7, Comparison::unequal, 5}};
  CHECK(text_of(run(plan, column_of({5}))) == "no rows");
}

TEST_CASE("5f.17 A sum adds integers exactly, and the other measures take texts too", "[5f.17]") {
  using Kind = Measure::Kind;
  step("sum: a double can't hold 2^60 + 1");
  CHECK(measure(Kind::sum, {std::int64_t{1} << 60, 1}) == "(1152921504606846977)");
  step("sum: a text adds nothing, also if it is the only cell");
  CHECK(measure(Kind::sum, {"x"s}) == "(null)");
  CHECK(measure(Kind::sum, {"x"s, 2, "7"s}) == "(2)");
  step("count: 0 and the empty text are not null");
  CHECK(measure(Kind::count, {0, ""s, Null{}}) == "(2)");
  step("min and max: negative integers, and texts, which come after all integers");
  CHECK(measure(Kind::max, {Null{}, -7, -3}) == "(-3)");
  CHECK(measure(Kind::max, {"b"s, 9, "a"s}) == "('b')");
  CHECK(measure(Kind::min, {Null{}, "b"s, "a"s}) == "('a')");
  step("there are rows, but all their cells are null");
  CHECK(measure(Kind::count, {Null{}}) == "(0)");
  CHECK(measure(Kind::sum, {Null{}, Null{}}) == "(null)");
}

TEST_CASE("5f.18 Without measures, run and merge each give the plan's order and limit", "[5f.18]") {
  Plan plan;
  plan.columns = {1};
  plan.order = {{0, false}};
  step("run sorts by cell 0 of the result: null comes first, and equal rows both stay");
  CHECK(text_of(run(plan, column_of({3, Null{}, 1, 3}))) == "(null) (1) (3) (3)");
  step("merge sorts, and gives no more rows than the limit of 3");
  plan.limit = 3;
  CHECK(text_of(merge(plan, {Row{2}, Row{5}}, {Row{1}, Row{4}})) == "(1) (2) (4)");
  step("a limit of 0 allows no row");
  plan.limit = 0;
  CHECK(text_of(run(plan, column_of({1}))) == "no rows");
}

TEST_CASE("5f.19 A later column of the order decides ties, and then the keys do", "[5f.19]") {
  Plan plan;
  plan.columns = {0, 1};
  plan.order = {{1, false}, {0, true}};
  step("ascending by the number, and then descending by the key");
  CHECK(text_of(run(plan, column_of({2, 1, 2, 1}))) == "('d', 1) ('b', 1) ('c', 2) ('a', 2)");
  step("26 rows are equal in a descending order: they stay in the order of their keys");
  plan.order = {{1, true}};
  const std::vector<Row> equal = column_of(std::vector<Cell>(26, 7));
  CHECK(text_of(run(plan, equal)) == text_of(equal));
}

TEST_CASE("5f.20 Groups are sorted by their cells, until finish applies the order and the limit",
          "[5f.20]") {
  Plan plan;
  plan.columns = {1};
  plan.measures = {{Measure::Kind::count, 0}};
  plan.order = {{1, true}};
  plan.limit = 2;
  step("run sorts the groups by their cells, and keeps all of them; the nulls are one group");
  const std::vector<Row> page = run(plan, column_of({9, 9, 9, Null{}, Null{}, 4}));
  CHECK(text_of(page) == "(null, 2) (4, 1) (9, 3)");
  step("so does merge, which adds up the counts");
  const std::vector<Row> all = merge(plan, page, {{2, 1}, {4, 2}});
  CHECK(text_of(all) == "(null, 2) (2, 1) (4, 3) (9, 3)");
  testkit::step_about("plan.first",
                      "finish gives the two largest groups, and equal ones by their cells");
  CHECK(text_of(finish(plan, all)) == "(4, 3) (9, 3)");
}

TEST_CASE("5f.21 finish adds a row for no rows only if the plan has measures, within its limit",
          "[5f.21]") {
  Plan plan;
  step("the plan has neither columns nor measures");
  CHECK(text_of(finish(plan, {})) == "no rows");
  step("the plan counts, and has a limit of 0");
  plan.measures = {{Measure::Kind::count, 0}};
  plan.limit = 0;
  CHECK(text_of(finish(plan, {})) == "no rows");
}

}  // namespace
