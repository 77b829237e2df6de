// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/sql_columns.hpp>

#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <cstring>
#include <limits>

namespace patina::cluster {

namespace {

std::string key_behind_prefix(const Row& row, std::uint64_t column) {
  const auto& key = std::get<std::string>(row.front());
  return key.substr(std::min<std::uint64_t>(column & 0xff, key.size()));
}

Cell derived_cell(const Row& row, std::uint64_t column) {
  if ((column & upper_half) != 0) {
    const Cell cell = derived_cell(row, column - upper_half);
    const auto* const whole = std::get_if<std::int64_t>(&cell);
    return whole == nullptr ? Cell() : Cell(*whole >> 32);
  }
  if ((column & null_test) != 0)
    return std::int64_t{is_null(cell_of(row, column - null_test)) ? 1 : 0};
  if ((column & integer_key) == 0) return cell_of(row, column);
  std::string key = key_behind_prefix(row, column);
  if (const std::optional<std::int64_t> number = integer_in(key, column >> 8 & 0xff))
    return *number;
  return key;
}

// Returns the number to which SQLite would convert the cell, if there is one.
std::optional<long double> number_in(const Cell& cell) {
  if (const auto* const whole = std::get_if<std::int64_t>(&cell)) return *whole;
  const auto* const text = std::get_if<std::string>(&cell);
  if (text == nullptr || text->find_first_not_of("+-.0123456789eE \t\n\v\f\r") != std::string::npos)
    return std::nullopt;
  char* end = nullptr;
  const long double number = std::strtold(text->c_str(), &end);
  if (end == text->c_str() || end[std::strspn(end, " \t\n\v\f\r")] != '\0') return std::nullopt;
  return number;
}

// A number in quotes, such as '42', may mean the text or the number. Returns true iff the two
// readings compare differently with this value.
bool depends_on_quotes(const Cell& value, const Condition& condition) {
  if (!is_number_in_text(condition.with)) return false;
  const std::optional<long double> number = number_in(value);
  const std::partial_ordering as_numbers =
      number ? *number <=> *number_in(condition.with) : std::partial_ordering::greater;
  const std::partial_ordering as_cells = value <=> condition.with;
  if (condition.comparison == Comparison::equal || condition.comparison == Comparison::unequal)
    return std::is_eq(as_numbers) != std::is_eq(as_cells);
  return as_numbers != as_cells;
}

bool compares_value_with_number(const Condition& condition) {
  const Condition not_null{1, Comparison::at_least, std::numeric_limits<std::int64_t>::min()};
  return condition.column == 1 && std::holds_alternative<std::int64_t>(condition.with) &&
         condition != not_null;
}

bool ranks_values(const Plan& plan) {
  const auto sorts = [&plan](const Order& each) {
    return each.column < plan.columns.size() && plan.columns[each.column] == 1;
  };
  const auto measures = [](const Measure& each) {
    return each.column == 1 && each.kind != Measure::Kind::count;
  };
  return std::ranges::any_of(plan.order, sorts) || std::ranges::any_of(plan.measures, measures);
}

bool meets_conditions(const Row& row, std::vector<Condition> where) {
  Plan filter;
  filter.where = std::move(where);
  filter.columns.push_back(0);
  std::vector<Row> rows(1, row);
  add_derived_columns(filter, rows);
  return !evaluate_plan(filter, rows).empty();
}

bool has_two_orders(const Row& row, const Condition& condition) {
  const auto* const number = std::get_if<std::int64_t>(&condition.with);
  if ((condition.column & text_order) == 0 || number == nullptr) return false;
  return (derived_cell(row, condition.column) <=> condition.with) !=
         (key_behind_prefix(row, condition.column) <=> std::to_string(*number));
}

}  // namespace

bool is_number_in_text(const Cell& cell) {
  return std::holds_alternative<std::string>(cell) && number_in(cell).has_value();
}

std::string padded(std::int64_t key, std::size_t digits) {
  const std::string text = std::to_string(key);
  return std::string(key < 0 ? 0 : digits - std::min(digits, text.size()), '0') + text;
}

std::optional<std::int64_t> integer_in(std::string_view text, std::size_t digits) {
  std::int64_t number = 0;
  const auto [stop, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || stop != text.data() + text.size()) return std::nullopt;
  if (digits > 0 && padded(number, digits) != text) return std::nullopt;
  return number;
}

std::optional<std::string> sql_objection(const Plan& plan, const Row& row, bool is_raw) {
  const auto& key = std::get<std::string>(row.front());
  for (const Condition& each : plan.where)
    if (has_two_orders(row, each))
      return "the key " + key + " is a text, and would compare otherwise as a number: compare " +
             "with a text in single quotes, or insert the rows into a new table with integer keys";
  for (const Condition& each : plan.where)
    if ((each.column & integer_key) != 0 && depends_on_quotes(derived_cell(row, each.column), each))
      return "the key " + key + " is compared with a number in quotes: write a plain integer";
  const auto is_unclear = [&row](const Condition& each) {
    return each.column == 1 && depends_on_quotes(cell_of(row, 1), each);
  };
  if (is_raw && std::ranges::any_of(plan.where, is_unclear)) {
    std::vector<Condition> others = plan.where;
    std::erase_if(others, is_unclear);
    if (is_number_in_text(cell_of(row, 1))) std::erase_if(others, compares_value_with_number);
    if (meets_conditions(row, std::move(others)))
      return "the value of " + key + " is compared with a number in quotes: leave them out";
  }
  if (is_raw && is_number_in_text(cell_of(row, 1))) {
    std::vector<Condition> others = plan.where;
    const bool is_compared = std::erase_if(others, compares_value_with_number) > 0;
    if ((is_compared || ranks_values(plan)) && meets_conditions(row, std::move(others)))
      return "the value of " + key + " is a number but no 64-bit integer: leave that key out, " +
             "or store whole numbers of a smaller unit, such as cents";
  }
  const auto sums_text = [&row](const Measure& each) {
    return each.column >= upper_half &&
           std::holds_alternative<std::string>(derived_cell(row, each.column - upper_half));
  };
  if (std::ranges::any_of(plan.measures, sums_text) && meets_conditions(row, plan.where))
    return "sum and avg take integers, and the row " + key + " has a text there: insert numbers " +
           "without quotes, or leave texts out with WHERE column < ''";
  return std::nullopt;
}

// Inserts the derived cells right after the key. They cannot go at the end, because rows differ in
// length.
void add_derived_columns(Plan& plan, std::vector<Row>& rows) {
  std::vector<std::uint64_t*> columns;
  columns.reserve(plan.where.size() + plan.columns.size() + plan.measures.size());
  for (Condition& each : plan.where) columns.push_back(&each.column);
  for (std::uint64_t& each : plan.columns) columns.push_back(&each);
  for (Measure& each : plan.measures) columns.push_back(&each.column);
  std::vector<std::uint64_t> derived;
  for (const std::uint64_t* const column : columns)
    if (*column >= text_order) derived.push_back(*column);
  if (derived.empty()) return;
  for (Row& row : rows) {
    Row cells;
    for (const std::uint64_t column : derived) cells.push_back(derived_cell(row, column));
    row.insert(row.begin() + 1, cells.begin(), cells.end());
  }
  std::uint64_t next = 1;
  for (std::uint64_t* const column : columns)
    if (*column != 0) *column = *column >= text_order ? next++ : *column + derived.size();
}

}  // namespace patina::cluster
