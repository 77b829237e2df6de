// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/cluster/orders.hpp>

namespace testkit::cluster {

std::string order_key(std::uint64_t number) {
  const std::string digits = std::to_string(1000 + number);
  return "order/" + digits.substr(1);
}

patina::cluster::Row drawn_order(patina::base::Random& random) {
  static constexpr const char* towns[] = {"Bern", "Lima", "Oslo", "Pune"};
  static constexpr const char* notes[] = {"fragile", "gift"};
  patina::cluster::Row cells{std::string(towns[random.below(4)]), patina::cluster::Null{}};
  if (!random.chance(1, 5)) cells[1] = random.between(-3, 12);
  if (random.chance(1, 2)) cells.emplace_back(std::string(notes[random.below(2)]));
  return cells;
}

patina::cluster::Plan drawn_plan(patina::base::Random& random) {
  using namespace patina::cluster;
  Plan plan;
  const auto drawn_comparison = [&] { return static_cast<Comparison>(random.below(6)); };
  if (random.chance(1, 2)) plan.where.push_back({2, drawn_comparison(), random.between(-1, 10)});
  if (random.chance(1, 4)) plan.where.push_back({1, drawn_comparison(), std::string("Lima")});
  if (random.chance(1, 4)) plan.where.push_back({3, drawn_comparison(), std::string("gift")});
  for (std::uint64_t column = 1; column < order_columns; ++column)
    if (random.chance(1, 2)) plan.columns.push_back(column);
  const std::uint64_t measures = random.below(4);
  for (std::uint64_t i = 0; i < measures; ++i) {
    const auto kind = static_cast<Measure::Kind>(random.below(4));
    const bool is_sum = kind == Measure::Kind::sum;
    plan.measures.push_back({kind, is_sum ? 2 : random.below(order_columns)});
  }
  if (plan.measures.empty()) plan.columns.push_back(0);
  const std::uint64_t cells = plan.columns.size() + plan.measures.size();
  for (std::uint64_t i = random.below(3); i > 0; --i)
    plan.order.push_back({random.below(cells), random.chance(1, 2)});
  if (random.chance(1, 2)) plan.limit = random.below(8);
  return plan;
}

}  // namespace testkit::cluster
