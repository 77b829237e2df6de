// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/query/query_meter.hpp>

#include <algorithm>
#include <functional>
#include <string>

namespace patina::sql {

void QueryMeter::take(cluster::GroupId group, const cluster::PlanPage& page) {
  regions_.insert(group);
  cost_.rows_read += page.rows_read;
  cost_.bytes_read += page.bytes_read;
  cost_.bytes_travelled += cluster::to_bytes(page).size();
  cost_.regions = regions_.size();
  ++cost_.pages;
  for (const cluster::Row& row : page.rows) take(row);
}

void QueryMeter::take(const cluster::Row& row) {
  std::size_t bytes = sizeof(cluster::Row) + row.size() * sizeof(cluster::Cell);
  for (const cluster::Cell& cell : row)
    if (const auto* const text = std::get_if<std::string>(&cell)) bytes += text->size();
  if (plan_.measures.empty()) {
    ++rows_;
    bytes_ += bytes;
    row_bytes_max_ = std::max(row_bytes_max_, bytes);
    return;
  }
  std::string cells;
  for (std::size_t i = 0; i < plan_.columns.size(); ++i) cells += cluster::to_bytes(row[i]);
  std::size_t& group = group_bytes_[std::hash<std::string>()(cells)];
  bytes_ += std::max(group, bytes) - group;
  group = std::max(group, bytes);
}

std::size_t QueryMeter::result_bytes() const {
  if (rows_ <= plan_.limit) return bytes_;
  return std::min(bytes_, static_cast<std::size_t>(plan_.limit) * row_bytes_max_);
}

}  // namespace patina::sql
