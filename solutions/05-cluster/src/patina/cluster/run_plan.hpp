// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5f, first part: what a plan makes of rows.
//
// A question about a million rows seldom has a long answer. So the rows stay where they are, and
// the plan goes to them: each region makes a small result out of its rows, page by page, and the
// client makes one result of all of these.
//
// Interface:
//   run(plan, rows)              the result of a page of rows
//   merge(plan, left, right)     one result of two. All rows that made `left` have lower keys than
//                                those that made `right`
//   finish(plan, result)         what the client gets, once the results of all pages are merged
//
// Contract:
//   - a row counts if all conditions hold. A comparison with null never holds, whatever it asks;
//   - without measures, the result has the plan's columns of each row, in the plan's order. Rows
//     that are equal there stay in the order of their keys. It never has more rows than `limit`;
//   - with measures, rows that have the same cells in the plan's columns are one group. The result
//     has a row for each group: these cells, and then a cell for each measure. The groups are
//     sorted by their cells, until finish() puts them into the plan's order and applies the limit.
//     Groups that are equal in this order stay sorted by their cells;
//   - count is the number of cells that are not null, and sum adds up integers, as add() in
//     plan.hpp does. min and max leave out nulls. sum, min and max of no cells are null;
//   - measures without columns make one group of all rows. finish() gives this row even if there
//     was no row at all;
//   - it makes no difference to the client how the rows were divided into pages.
// Thread rule: pure functions.
// See also: TiKV's coprocessor, and its executors for selection, aggregation and top-N.
#pragma once

#include <patina/base/not_implemented.hpp>
#include <patina/cluster/plan.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <utility>
#include <vector>

namespace patina::cluster {

namespace detail {

// Helpers of your own go here.
// BEGIN SOLUTION(5f)
// STUB:
inline bool holds(const Condition& condition, const Row& row) {
  const Cell& cell = cell_of(row, condition.column);
  if (is_null(cell) || is_null(condition.with)) return false;
  switch (condition.comparison) {
    case Comparison::equal:
      return cell == condition.with;
    case Comparison::unequal:
      return cell != condition.with;
    case Comparison::less:
      return cell < condition.with;
    case Comparison::at_most:
      return cell <= condition.with;
    case Comparison::greater:
      return cell > condition.with;
    case Comparison::at_least:
      return cell >= condition.with;
  }
  return false;
}

// A measure of one row, and of two measured parts.
inline Cell measured(const Measure& measure, const Row& row) {
  const Cell& cell = cell_of(row, measure.column);
  if (measure.kind == Measure::Kind::count) return std::int64_t{is_null(cell) ? 0 : 1};
  return measure.kind == Measure::Kind::sum ? cluster::add(cell, Null{}) : cell;
}
inline Cell measured(Measure::Kind kind, const Cell& left, const Cell& right) {
  if (kind == Measure::Kind::max) return std::max(left, right);  // null is the lowest cell
  if (kind != Measure::Kind::min) return cluster::add(left, right);
  return is_null(left) || (!is_null(right) && right < left) ? right : left;
}

inline std::vector<Row> grouped(const Plan& plan, std::vector<Row> rows) {
  const std::size_t columns = plan.columns.size();
  std::map<Row, Row> groups;
  for (Row& row : rows) {
    Row cells(row.begin(), row.begin() + static_cast<std::ptrdiff_t>(columns));
    const auto [group, is_new] = groups.try_emplace(std::move(cells), row);
    for (std::size_t i = 0; !is_new && i < plan.measures.size(); ++i) {
      Cell& all = group->second[columns + i];
      all = measured(plan.measures[i].kind, all, row[columns + i]);
    }
  }
  rows.clear();
  for (auto& [cells, row] : groups) rows.push_back(std::move(row));
  return rows;
}

inline std::vector<Row> first_rows(const Plan& plan, std::vector<Row> rows) {
  std::stable_sort(rows.begin(), rows.end(), [&plan](const Row& left, const Row& right) {
    for (const Order& order : plan.order) {
      const Cell& one = cell_of(left, order.column);
      const Cell& other = cell_of(right, order.column);
      if (one != other) return order.is_descending ? one > other : one < other;
    }
    return false;
  });
  if (rows.size() > plan.limit) rows.resize(static_cast<std::size_t>(plan.limit));
  return rows;
}

// Groups are not cut before all rows are in them.
inline std::vector<Row> condensed(const Plan& plan, std::vector<Row> rows) {
  return plan.measures.empty() ? first_rows(plan, std::move(rows)) : grouped(plan, std::move(rows));
}
// END SOLUTION

}  // namespace detail

inline std::vector<Row> run(const Plan& plan, const std::vector<Row>& rows) {
  // BEGIN SOLUTION(5f)
  // STUB: static_cast<void>(plan);
  // STUB: static_cast<void>(rows);
  // STUB: not_implemented("5f", "choose rows and their columns; then sort them, or group them");
  std::vector<Row> chosen;
  for (const Row& row : rows) {
    const bool counts =
        std::all_of(plan.where.begin(), plan.where.end(),
                    [&row](const Condition& each) { return detail::holds(each, row); });
    if (!counts) continue;
    Row& cells = chosen.emplace_back();
    for (const std::uint64_t column : plan.columns) cells.push_back(cell_of(row, column));
    for (const Measure& each : plan.measures) cells.push_back(detail::measured(each, row));
  }
  return detail::condensed(plan, std::move(chosen));
  // END SOLUTION
}

inline std::vector<Row> merge(const Plan& plan, std::vector<Row> left, std::vector<Row> right) {
  // BEGIN SOLUTION(5f)
  // STUB: static_cast<void>(plan);
  // STUB: static_cast<void>(left);
  // STUB: static_cast<void>(right);
  // STUB: not_implemented("5f", "make one result of two");
  std::move(right.begin(), right.end(), std::back_inserter(left));
  return detail::condensed(plan, std::move(left));
  // END SOLUTION
}

inline std::vector<Row> finish(const Plan& plan, std::vector<Row> result) {
  // BEGIN SOLUTION(5f)
  // STUB: static_cast<void>(plan);
  // STUB: static_cast<void>(result);
  // STUB: not_implemented("5f", "put groups into the plan's order, and cut them at its limit");
  if (plan.columns.empty() && !plan.measures.empty() && result.empty()) {
    Row& none = result.emplace_back();
    for (const Measure& each : plan.measures) none.push_back(detail::measured(each, {}));
  }
  return detail::first_rows(plan, std::move(result));
  // END SOLUTION
}

}  // namespace patina::cluster
