// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/mixed_rows.hpp>

#include <testkit/cluster/orders.hpp>

#include <array>
#include <string>

namespace testkit::cluster {
namespace {

using namespace patina::cluster;
using patina::base::Random;

// Draws a cell. Some strings print like other cells (the string "1" and the number 1), or do so
// when two are concatenated ("1" and "1" give "11").
Cell mixed_cell(Random& random, std::uint64_t column) {
  static constexpr std::array texts{"", "1", "11", "null", "Z"};
  static constexpr std::array<std::int64_t, 6> numbers{0, 1, -1, 2, 11, std::int64_t{1} << 40};
  if (column == 0) return order_key(random.below(10));
  if (random.chance(1, 6)) return Null{};
  if (column != 2 && random.chance(1, 2)) return std::string(texts[random.below(texts.size())]);
  return numbers[random.below(numbers.size())];
}

}  // namespace

std::vector<Row> mixed_rows(Random& random, std::uint64_t count) {
  std::vector<Row> rows(count);
  for (std::uint64_t i = 0; i < count; ++i) {
    rows[i].emplace_back(order_key(i));
    for (std::uint64_t column = 1; column < order_columns && !random.chance(1, 10); ++column)
      rows[i].push_back(mixed_cell(random, column));
  }
  return rows;
}

Plan mixed_plan(Random& random) {
  Plan plan;
  while (random.chance(1, 3)) {
    const std::uint64_t column = random.below(order_columns);
    const auto comparison = static_cast<Comparison>(random.below(6));
    plan.where.push_back({column, comparison, mixed_cell(random, column)});
  }
  while (random.chance(1, 2)) {
    const auto kind = static_cast<Measure::Kind>(random.below(4));
    plan.measures.push_back({kind, kind == Measure::Kind::sum ? 2 : random.below(order_columns)});
  }
  plan.columns.resize(random.below(3) + (plan.measures.empty() ? 1 : 0));
  for (std::uint64_t& column : plan.columns) column = random.below(order_columns);
  plan.order.resize(random.below(4));
  for (Order& order : plan.order) {
    order.column = random.below(plan.columns.size() + plan.measures.size());
    order.is_descending = random.chance(1, 2);
  }
  if (random.chance(2, 3)) plan.limit = random.below(random.chance(1, 4) ? 40 : 5);
  return plan;
}

}  // namespace testkit::cluster
