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

}  // namespace detail

inline std::vector<Row> run(const Plan& plan, const std::vector<Row>& rows) {
  static_cast<void>(plan);
  static_cast<void>(rows);
  not_implemented("5f", "choose rows and their columns; then sort them, or group them");
}

inline std::vector<Row> merge(const Plan& plan, std::vector<Row> left, std::vector<Row> right) {
  static_cast<void>(plan);
  static_cast<void>(left);
  static_cast<void>(right);
  not_implemented("5f", "make one result of two");
}

inline std::vector<Row> finish(const Plan& plan, std::vector<Row> result) {
  static_cast<void>(plan);
  static_cast<void>(result);
  not_implemented("5f", "put groups into the plan's order, and cut them at its limit");
}

}  // namespace patina::cluster
