// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/query/table.hpp>

#include <patina/base/unexpected.hpp>
#include <server/query/tokens.hpp>

#include <algorithm>

namespace patina::sql {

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

std::optional<std::string> Table::key_of(const Literal& literal) const {
  if (const auto* const text = std::get_if<std::string>(&literal.cell)) return prefix() + *text;
  if (literal.unquoted.empty()) return std::nullopt;
  return prefix() + literal.unquoted;
}

// Any client can SET the definition, so it is checked like a statement.
Result<Table, std::string> table_of(const std::string& name,
                                    const std::optional<std::string>& definition) {
  Table table{name};
  if (!definition) return table;
  table.columns.clear();
  for (std::size_t begin = 0; begin <= definition->size();) {
    const std::size_t end = std::min(definition->find(' ', begin), definition->size());
    const std::string_view column = std::string_view(*definition).substr(begin, end - begin);
    if (!is_name(column) || table.columns.size() == list_items_max)
      return unexpected("the value of " + definition_key(name) +
                        " is not a list of columns: DEL that key, and create the table again");
    table.columns.push_back(lower(column));
    begin = end + 1;
  }
  return table;
}

}  // namespace patina::sql
