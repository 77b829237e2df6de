// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Plan: a question about many rows, as a value that goes to the nodes where the rows are (5f).
//
//   select region, count(*), sum(price) where price > 100 group by region order by 3 desc limit 10
//
//   Plan plan;
//   plan.where = {{2, Comparison::greater, 100}};
//   plan.columns = {1};
//   plan.measures = {{Measure::Kind::count, 0}, {Measure::Kind::sum, 2}};
//   plan.order = {{2, true}};
//   plan.limit = 10;
//
// Interface:
//   Cell                      null, an integer or a text; in this order, as in SQLite
//   Row                       cells. Column 0 of a row in the store is its key
//   cell_of(row, column)      a row that ends before this column has a null there
//   add(cell, cell)           the sum of integers, modulo 2^64; other cells add nothing
//   Plan                      what is wanted of the rows
//   encode_value(cells), row_of(key, value)      a row in the store
//
// Grammar of a value (patina/storage/bytes_io.hpp):
//   value = a zero byte, the number of cells, and the cells from column 1 on
//   cell  = 0 | 1 integer | 2 text        the first byte is the kind
// A value that begins with another byte was written without columns, as by Redis' clients. It is a
// row with one cell: an integer if it is one in decimal digits, otherwise a text.
// Thread rule: value types and pure functions.
#pragma once

#include <patina/cluster/codec.hpp>

#include <charconv>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

namespace patina::cluster {

struct Null {
  friend auto operator<=>(const Null&, const Null&) = default;
};
inline auto fields(Null&) { return std::tuple<>(); }

using Cell = std::variant<Null, std::int64_t, std::string>;
using Row = std::vector<Cell>;

inline bool is_null(const Cell& cell) { return std::holds_alternative<Null>(cell); }

inline const Cell& cell_of(const Row& row, std::uint64_t column) {
  static const Cell null;
  return column < row.size() ? row[static_cast<std::size_t>(column)] : null;
}

inline Cell add(const Cell& left, const Cell& right) {
  const auto* const one = std::get_if<std::int64_t>(&left);
  const auto* const other = std::get_if<std::int64_t>(&right);
  if (one == nullptr) return other == nullptr ? Cell() : right;
  if (other == nullptr) return left;
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(*one) +
                                   static_cast<std::uint64_t>(*other));
}

enum class Comparison : std::uint8_t { equal, unequal, less, at_most, greater, at_least };

// A cell of the row, compared with a constant.
struct Condition {
  std::uint64_t column = 0;
  Comparison comparison{};
  Cell with;
  friend bool operator==(const Condition&, const Condition&) = default;
};
inline auto fields(Condition& c) { return std::tie(c.column, c.comparison, c.with); }

// One number or text for many rows.
struct Measure {
  enum class Kind : std::uint8_t { count, sum, min, max };
  Kind kind{};
  std::uint64_t column = 0;
  friend bool operator==(const Measure&, const Measure&) = default;
};
inline auto fields(Measure& m) { return std::tie(m.kind, m.column); }

// `column` counts the cells of the result, from 0.
struct Order {
  std::uint64_t column = 0;
  bool is_descending = false;
  friend bool operator==(const Order&, const Order&) = default;
};
inline auto fields(Order& o) { return std::tie(o.column, o.is_descending); }

struct Plan {
  static constexpr std::uint64_t no_limit = std::numeric_limits<std::uint64_t>::max();

  std::vector<Condition> where;        // all of them have to hold
  std::vector<std::uint64_t> columns;  // of the result; with measures: what rows are grouped by
  std::vector<Measure> measures;       // the cells after `columns`; none: the rows themselves
  std::vector<Order> order;            // the first counts most
  std::uint64_t limit = no_limit;      // rows of the result
  friend bool operator==(const Plan&, const Plan&) = default;
};
inline auto fields(Plan& p) { return std::tie(p.where, p.columns, p.measures, p.order, p.limit); }

std::string encode_value(const Row& cells);

// Nothing: the value is damaged.
std::optional<Row> row_of(std::string key, std::string value);

}  // namespace patina::cluster
