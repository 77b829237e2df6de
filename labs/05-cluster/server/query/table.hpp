// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Table: the schema of a SQL table. Its rows are the keys that share one prefix.
//
// The row with the key K of the table T is stored at "T/K", encoded as plan.hpp describes. The key
// "table:T" holds the column names, separated by spaces. A table without such a definition has the
// columns `key` and `value`.
//
// A table whose first INSERT has an integer key compares and sorts its keys as numbers. Its
// definition then ends with ":N", and the keys are padded with zeros to N digits.
//
// Interface:
//   table_of(name, definition)    builds the Table from its stored definition, which is the value
//                                 of the key definition_key(name), if that exists
//   table.column(name)            the column's number in a plan, or an error that lists the columns
//   table.key_of(literal)         the stored key of a row; nothing if the literal cannot be a key
// Invariants: column 0 is the key, and there are 1 to list_items_max columns.
// Thread rule: value types and pure functions.
#pragma once

#include <patina/cluster/region.hpp>
#include <server/query/statement.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace patina::sql {

inline constexpr std::size_t key_digits_max = 20;

struct Table {
  std::string name;  // empty: the table covers all keys of the database
  std::vector<std::string> columns = {"key", "value"};
  std::size_t key_digits = 0;  // 0: the keys are texts

  [[nodiscard]] std::string prefix() const { return name.empty() ? name : name + "/"; }
  [[nodiscard]] cluster::KeyRange keys() const;
  [[nodiscard]] std::string definition() const;
  [[nodiscard]] std::string column_names(const std::string& separator = ", ") const;
  [[nodiscard]] Result<std::uint64_t, std::string> column(const std::string& wanted) const;
  // In a table with integer keys, the text '42' and its zero-padded stored form both mean the
  // number 42. Other spellings stay texts.
  [[nodiscard]] cluster::Cell key_cell(const Literal& literal) const;
  [[nodiscard]] std::optional<std::string> key_of(const Literal& literal) const;
};

[[nodiscard]] inline std::string definition_key(const std::string& table) {
  return "table:" + table;
}

[[nodiscard]] Result<Table, std::string> table_of(const std::string& name,
                                                  const std::optional<std::string>& definition);

}  // namespace patina::sql
