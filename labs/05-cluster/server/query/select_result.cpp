// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The part of SelectPlan that makes the rows of a SELECT out of the rows of its plan.
#include <server/query/select_plan.hpp>

#include <server/raftstore/sql_columns.hpp>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>
#include <utility>

namespace patina::sql {
namespace {

// Returns the upper bits (sum >> 32) of the exact sum. That sum is upper * 2^32 + lower, where
// `lower` is the sum of the unsigned lower halves. With fewer than 2^32 rows, `lower` is below
// 2^64, so it can be recovered from `wrapped`, the sum modulo 2^64.
std::int64_t true_upper_half(std::int64_t wrapped, std::int64_t upper) {
  const std::uint64_t lower_sum =
      static_cast<std::uint64_t>(wrapped) - (static_cast<std::uint64_t>(upper) << 32);
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(upper) + (lower_sum >> 32));
}

const std::int64_t* integer_at(const cluster::Row& row, std::size_t cell) {
  return std::get_if<std::int64_t>(&cluster::cell_of(row, cell));
}

std::optional<double> average_in(const cluster::Row& row, const SelectPlan::Output& output) {
  if (!output.average) return std::nullopt;
  const std::int64_t* const wrapped = integer_at(row, output.cell);
  const std::int64_t* const upper = integer_at(row, output.average->upper_cell);
  const std::int64_t* const count = integer_at(row, output.average->count_cell);
  if (wrapped == nullptr || upper == nullptr || count == nullptr) return std::nullopt;
  const double sum = std::ldexp(static_cast<double>(true_upper_half(*wrapped, *upper)), 32) +
                     static_cast<std::uint32_t>(*wrapped);
  return sum / static_cast<double>(*count);
}

// Formats a number as SQLite does: 15 significant digits, and always a decimal point.
std::string decimal_text(double number) {
  std::array<char, 32> digits{};
  static_cast<void>(std::snprintf(digits.data(), digits.size(), "%.15g", number));
  std::string text = digits.data();
  if (text.find('.') == std::string::npos) text.insert(std::min(text.find('e'), text.size()), ".0");
  return text;
}

}  // namespace

std::optional<std::string> SelectPlan::overflow_in(const cluster::Row& row) const {
  for (const Sum& sum : sums) {
    const std::int64_t* const wrapped = integer_at(row, sum.cell);
    const std::int64_t* const upper = integer_at(row, sum.upper_cell);
    if (wrapped != nullptr && upper != nullptr &&
        true_upper_half(*wrapped, *upper) != *wrapped >> 32)
      return sum.title;
  }
  return std::nullopt;
}

void SelectPlan::sort(std::vector<cluster::Row>& rows) const {
  if (order.empty()) return;
  std::stable_sort(rows.begin(), rows.end(), [this](const auto& left, const auto& right) {
    for (const auto& [by, is_descending] : order) {
      std::partial_ordering sign =
          cluster::cell_of(left, by.cell) <=> cluster::cell_of(right, by.cell);
      if (by.average) sign = average_in(left, by) <=> average_in(right, by);
      if (std::is_neq(sign)) return std::is_gt(sign) == is_descending;
    }
    return false;
  });
}

cluster::Cell SelectPlan::Output::of(const cluster::Row& row) const {
  if (const std::optional<double> number = average_in(row, *this)) return decimal_text(*number);
  if (const std::int64_t* const key = integer_at(row, cell); key != nullptr && key_digits > 0)
    return cluster::padded(*key, key_digits);
  cluster::Cell shown = cluster::cell_of(row, cell);
  if (auto* const text = std::get_if<std::string>(&shown)) text->erase(0, prefix_bytes);
  return shown;
}

}  // namespace patina::sql
