// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/query/sample.hpp>

#include <patina/base/random.hpp>

#include <algorithm>
#include <iterator>

namespace patina::sql {

Table sample_table() {
  return {"orders", {"id", "city", "product", "quantity", "price", "coupon"}};
}

std::string sample_key(std::size_t row) { return std::to_string(100'001 + row).substr(1); }

cluster::Row sample_cells(std::size_t row) {
  static constexpr const char* cities[] = {"Tokyo",  "Lagos",   "Berlin", "Lima",
                                           "Mumbai", "Toronto", "Cairo",  "Oslo"};
  static constexpr std::pair<const char*, std::int64_t> products[] = {
      {"anvil", 180}, {"chisel", 14}, {"drill", 95}, {"hammer", 22}, {"ladder", 120}, {"saw", 31}};
  static constexpr const char* coupons[] = {"spring", "welcome"};

  base::Random random(row);
  // The smaller of two draws, so that the cities differ in size.
  const std::uint64_t draw = random.below(std::size(cities));
  const char* const city = cities[std::min(draw, random.below(std::size(cities)))];
  const auto& [product, unit_price] = products[random.below(std::size(products))];
  const auto quantity = static_cast<std::int64_t>(1 + random.below(9));
  cluster::Row cells = {city, product, quantity, quantity * unit_price, cluster::Null{}};
  if (random.chance(1, 5)) cells.back() = coupons[random.below(std::size(coupons))];
  return cells;
}

}  // namespace patina::sql
