// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/plan_model.hpp>

#include <testkit/cluster/orders.hpp>

#include <algorithm>
#include <array>
#include <cstdint>
#include <limits>
#include <map>
#include <utility>

namespace testkit::cluster {
namespace {

using namespace patina::cluster;

bool meets_condition(const Row& row, const Condition& condition) {
  const Cell& cell = cell_of(row, condition.column);
  if (is_null(cell) || is_null(condition.with)) return false;
  const bool is_less = cell < condition.with, is_equal = cell == condition.with;
  // In the order of the enum Comparison.
  const std::array answers{is_equal, !is_equal, is_less, is_less || is_equal, !is_less && !is_equal,
                           !is_less};
  return answers.at(static_cast<std::size_t>(condition.comparison));
}

Cell measure_of(const Measure& measure, const std::vector<const Row*>& group) {
  std::int64_t count = 0;
  Cell sum, lowest, highest;
  for (const Row* const row : group) {
    const Cell& cell = cell_of(*row, measure.column);
    if (is_null(cell)) continue;
    ++count;
    if (measure.kind == Measure::Kind::sum) sum = patina::cluster::add(sum, cell);
    if (count == 1 || cell < lowest) lowest = cell;
    if (count == 1 || highest < cell) highest = cell;
  }
  if (measure.kind == Measure::Kind::count) return count;
  if (measure.kind == Measure::Kind::sum) return sum;
  return measure.kind == Measure::Kind::min ? lowest : highest;
}

// Sorts by several columns with one stable sort for each, from the last column of `order` to the
// first. Then applies the limit.
PlanRows ordered_and_limited(const Plan& plan, PlanRows rows) {
  for (auto order = plan.order.rbegin(); order != plan.order.rend(); ++order)
    std::stable_sort(rows.begin(), rows.end(), [&](const Row& left, const Row& right) {
      const Cell &one = cell_of(left, order->column), &other = cell_of(right, order->column);
      return order->is_descending ? other < one : one < other;
    });
  while (rows.size() > plan.limit) rows.pop_back();
  return rows;
}

// Adjacent cells of this list look equal to sloppy code, for example if it compares their text,
// their lower 32 bits, or their values as doubles.
const std::vector<Cell>& tricky_cells() {
  using namespace std::string_literals;
  using Limit = std::numeric_limits<std::int64_t>;
  constexpr std::int64_t wide = std::int64_t{1} << 32, exact_max = std::int64_t{1} << 53;
  static const std::vector<Cell> cells{0,
                                       1,
                                       -1,
                                       2,
                                       11,
                                       "1"s,
                                       "11"s,
                                       "2"s,
                                       "null"s,
                                       ""s,
                                       "a"s,
                                       "a\0"s,
                                       "ab"s,
                                       "B"s,
                                       "\xff"s,
                                       wide,
                                       wide + 1,
                                       exact_max,
                                       exact_max + 1,
                                       Limit::max(),
                                       Limit::min()};
  return cells;
}

// Draws a column number. Sometimes it is 4 (order_columns), a column that no row has.
std::uint64_t draw_plan_column(Dice& dice) {
  return dice.one_in(12) ? order_columns : (1 + dice.below(order_columns + 2)) % order_columns;
}

std::uint64_t draw_plan_limit(Dice& dice, std::size_t row_count) {
  if (!dice.one_in(2)) return Plan::no_limit;
  if (!dice.one_in(8)) return dice.below(2 + (dice.one_in(2) ? row_count : 3));
  constexpr std::array<std::uint64_t, 4> large{1ULL << 32, (1ULL << 32) + 1, 1ULL << 63,
                                               Plan::no_limit - 1};
  return large.at(dice.below(large.size()));
}

}  // namespace

PlanRows page_result(const Plan& plan, const PlanRows& rows) {
  PlanRows result;
  std::map<Row, std::vector<const Row*>> groups;
  for (const Row& row : rows) {
    const auto holds = [&](const Condition& each) { return meets_condition(row, each); };
    if (!std::all_of(plan.where.begin(), plan.where.end(), holds)) continue;
    Row cells;
    for (const std::uint64_t column : plan.columns) cells.push_back(cell_of(row, column));
    if (plan.measures.empty())
      result.push_back(std::move(cells));
    else
      groups[cells].push_back(&row);
  }
  if (plan.measures.empty()) return ordered_and_limited(plan, std::move(result));
  for (const auto& [cells, group] : groups) {
    Row& row = result.emplace_back(cells);
    for (const Measure& each : plan.measures) row.push_back(measure_of(each, group));
  }
  return result;
}

PlanRows client_result(const Plan& plan, const PlanRows& rows) {
  PlanRows result = page_result(plan, rows);
  if (plan.measures.empty()) return result;
  if (plan.columns.empty() && result.empty()) {
    Row& row = result.emplace_back();
    for (const Measure& each : plan.measures) row.push_back(measure_of(each, {}));
  }
  return ordered_and_limited(plan, std::move(result));
}

PlanDraws::PlanDraws(Dice& dice, std::size_t row_count)
    : has_many_values_(row_count > 32 && dice.one_in(2)),
      first_cell_(dice.below(tricky_cells().size())),
      cell_count_(dice.one_in(4) ? tricky_cells().size() : 2 + dice.below(3)) {}

Cell PlanDraws::cell(Dice& dice) const {
  if (has_many_values_) return static_cast<std::int64_t>(dice.below(90));
  const std::size_t number = dice.below(cell_count_ + 1);
  if (number == cell_count_) return Null{};
  return tricky_cells()[(first_cell_ + number) % tricky_cells().size()];
}

Plan PlanDraws::plan(Dice& dice, std::size_t row_count) const {
  Plan plan;
  plan.limit = draw_plan_limit(dice, row_count);
  for (std::size_t left = dice.one_in(2) ? 1 + dice.below(4) : 0; left > 0; --left)
    plan.measures.push_back({static_cast<Measure::Kind>(dice.below(4)), draw_plan_column(dice)});
  const bool needs_column = plan.measures.empty() && !dice.one_in(20);
  for (std::size_t left = dice.below(3) + (needs_column ? 1 : 0); left > 0; --left)
    plan.columns.push_back(draw_plan_column(dice));
  const std::size_t width = plan.columns.size() + plan.measures.size();
  for (std::size_t left = width > 0 && dice.one_in(2) ? 1 + dice.below(3) : 0; left > 0; --left)
    plan.order.push_back({dice.below(width), dice.one_in(2)});
  while (dice.one_in(3))
    plan.where.push_back(
        {draw_plan_column(dice), static_cast<Comparison>(dice.below(6)), cell(dice)});
  for (Condition& each : plan.where)
    if (each.column == 0 && dice.one_in(2)) each.with = order_key(dice.below(row_count + 1));
  return plan;
}

Row PlanDraws::row(Dice& dice, std::string key) const {
  Row row;
  row.emplace_back(std::move(key));
  const std::size_t size = order_columns - (dice.one_in(8) ? dice.below(order_columns) : 0);
  while (row.size() < size) row.push_back(cell(dice));
  return row;
}

std::string printable(const std::string& text) {
  constexpr const char* digits = "0123456789abcdef";
  std::string shown;
  for (const char each : text) {
    const auto byte = static_cast<unsigned char>(each);
    if (byte >= ' ' && byte <= '~')
      shown += each;
    else
      shown += {'\\', 'x', digits[byte / 16], digits[byte % 16]};
  }
  return shown;
}

}  // namespace testkit::cluster
