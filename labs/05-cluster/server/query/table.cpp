// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/query/table.hpp>

#include <patina/base/unexpected.hpp>
#include <server/query/sample.hpp>
#include <server/query/tokens.hpp>
#include <server/raftstore/sql_columns.hpp>

#include <algorithm>

namespace patina::sql {

std::string Table::definition() const {
  return column_names(" ") + (key_digits == 0 ? "" : ":" + std::to_string(key_digits));
}

cluster::KeyRange Table::keys() const {
  if (name.empty()) return {};
  return {prefix(), name + static_cast<char>('/' + 1)};
}

std::string Table::column_names(const std::string& separator) const {
  std::string text;
  for (const std::string& each : columns) text += (text.empty() ? "" : separator) + each;
  return text;
}

Result<std::uint64_t, std::string> Table::column(const std::string& wanted) const {
  const auto found = std::find(columns.begin(), columns.end(), wanted);
  if (found != columns.end()) return static_cast<std::uint64_t>(found - columns.begin());
  return unexpected("no such column: " + wanted + ". " +
                    (name.empty() ? "Without FROM there are " : name + " has ") + column_names());
}

cluster::Cell Table::key_cell(const Literal& literal) const {
  const auto* const text = std::get_if<std::string>(&literal.cell);
  if (text == nullptr || key_digits == 0) return literal.cell;
  std::optional<std::int64_t> number = cluster::integer_in(*text, key_digits);
  if (!number) number = cluster::integer_in(*text, 1);
  return number ? cluster::Cell(*number) : literal.cell;
}

std::optional<std::string> Table::key_of(const Literal& literal) const {
  const cluster::Cell cell = key_cell(literal);
  if (key_digits > 0 && std::holds_alternative<std::int64_t>(cell))
    return prefix() + cluster::padded(std::get<std::int64_t>(cell), key_digits);
  if (const auto* const text = std::get_if<std::string>(&literal.cell)) return prefix() + *text;
  if (literal.unquoted.empty()) return std::nullopt;
  return prefix() + literal.unquoted;
}

// Any client can overwrite the stored definition with SET, so it is validated like user input.
Result<Table, std::string> table_of(const std::string& name,
                                    const std::optional<std::string>& definition) {
  Table table{name};
  if (!definition) return table;
  table.columns.clear();
  std::string_view names = *definition;
  for (std::size_t digits = 1; digits <= key_digits_max; ++digits)
    if (names.ends_with(":" + std::to_string(digits))) table.key_digits = digits;
  if (table.key_digits > 0) names = names.substr(0, names.rfind(':'));
  for (std::size_t begin = 0; begin <= names.size();) {
    const std::size_t end = std::min(names.find(' ', begin), names.size());
    const std::string_view column = names.substr(begin, end - begin);
    if (!is_name(column) || table.columns.size() == list_items_max)
      return unexpected("the value of " + definition_key(name) +
                        " is not a list of columns: DEL that key, and create the table again");
    table.columns.push_back(lower(column));
    begin = end + 1;
  }
  // The sample table has integer keys, even if its stored definition does not end with ":N".
  if (name == sample_table().name && *definition == sample_table().definition())
    table.key_digits = sample_key(0).size();
  return table;
}

}  // namespace patina::sql
