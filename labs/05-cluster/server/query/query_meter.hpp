// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// QueryMeter: measures what the pages of one query have cost, and estimates the size of its result.
//
// Interface:
//   meter.take(group, page)   call it for each page, before the page is merged into the result
//   meter.cost()              rows and bytes that the regions have read, and bytes of their answers
//   meter.result_bytes()      an upper bound of the size of the merged result, which task 5f does
//                             not expose
//
// REQUIRES: the plan outlives the meter, and each row has the cells that the plan asks for.
// Thread rule: one thread.
#pragma once

#include <patina/cluster/questions.hpp>

#include <cstddef>
#include <cstdint>
#include <set>
#include <unordered_map>

namespace patina::sql {

struct QueryCost {
  std::uint64_t rows_read = 0;
  std::uint64_t bytes_read = 0;
  std::uint64_t bytes_travelled = 0;
  std::uint64_t regions = 0;
  std::uint64_t pages = 0;
};

class QueryMeter {
 public:
  explicit QueryMeter(const cluster::Plan& plan) : plan_(plan) {}

  void take(cluster::GroupId group, const cluster::PlanPage& page);
  [[nodiscard]] const QueryCost& cost() const { return cost_; }
  [[nodiscard]] std::size_t result_bytes() const;

 private:
  void take(const cluster::Row& row);

  const cluster::Plan& plan_;
  QueryCost cost_;
  std::set<cluster::GroupId> regions_;
  // The size of each GROUP BY group's row, by the hash of the cells that identify the group.
  std::unordered_map<std::size_t, std::size_t> group_bytes_;
  std::size_t rows_ = 0;
  std::size_t bytes_ = 0;
  std::size_t row_bytes_max_ = 0;
};

}  // namespace patina::sql
