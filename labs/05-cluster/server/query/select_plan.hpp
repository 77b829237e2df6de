// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SelectPlan: a SELECT translated into a coprocessor plan (5f), and the mapping from that plan's
// rows to the rows of the SELECT's result.
//
// Interface:
//   plan_select(select, table)    returns the plan, or an error such as an unknown column
//   planned.overflow_in(row)      the title of a sum in this row that has overflowed 64 bits, if
//                                 any
//   planned.sort(rows)            applies an ORDER BY with an average, which no plan can express
//   output.of(row)                the value of one result column, computed from a row of the plan
//
// The plan computes each cell once, however often the SELECT names it. It may also compute extra
// cells: sort keys, and for each sum the sum of the upper 32 bits, which reveals an overflow
// (evaluate_plan.hpp). Conditions on the key also narrow `keys`, so that regions do not read rows
// that cannot match.
// Invariants: a plan with sums has no limit, because a sum that has wrapped around sorts to the
// wrong place. The caller checks all groups, and then applies `limit`.
// Thread rule: value types and pure functions.
#pragma once

#include <server/query/table.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace patina::sql {

struct SelectPlan {
  struct Average {  // the cells that an average needs besides its sum
    std::size_t upper_cell = 0;
    std::size_t count_cell = 0;
  };
  struct Output {
    std::string title;
    std::size_t cell = 0;  // the index in a row of the plan
    // For a key: the length of the table's prefix, which is not shown.
    std::size_t prefix_bytes = 0;
    std::size_t key_digits = 0;  // for an integer key: its padded width, as stored and shown
    std::optional<Average> average{};

    [[nodiscard]] cluster::Cell of(const cluster::Row& row) const;
  };
  struct Sum {
    std::string title;
    std::size_t cell = 0;
    std::size_t upper_cell = 0;
  };

  struct Order {
    Output by;
    bool is_descending = false;
  };

  cluster::Plan plan;
  cluster::KeyRange keys;
  std::vector<Output> outputs;
  std::vector<Sum> sums;
  std::uint64_t limit = cluster::Plan::no_limit;
  std::vector<Order> order;  // empty if the plan does the sorting

  void sort(std::vector<cluster::Row>& rows) const;
  [[nodiscard]] std::optional<std::string> overflow_in(const cluster::Row& row) const;
};

[[nodiscard]] Result<SelectPlan, std::string> plan_select(const Select& select, const Table& table);

}  // namespace patina::sql
