// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Statement: what a QUERY command asks for, before its names are looked up.
//
// Interface:
//   parse(words)      the statement of a command, or what is wrong with it
//   is_name(word)     is this a valid name for a table or a column?
//
// docs/queries.md has the grammar. No rule is recursive, so nothing nests and the parser does not
// recurse.
// Invariants: no list but an insert's rows has more than list_items_max items.
// Thread rule: value types and pure functions.
#pragma once

#include <patina/cluster/plan.hpp>
#include <patina/result.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace patina::sql {

inline constexpr std::size_t list_items_max = 64;

struct Literal {
  cluster::Cell cell;
  // The literal as it was typed. Empty for null and for a text in single quotes.
  std::string unquoted;
};

// A column, or an aggregate of a column. The column "*" means all columns. In ORDER BY and GROUP
// BY, a number is the position of a column in the result.
struct Term {
  std::string column;
  std::optional<cluster::Measure::Kind> aggregate;
  std::string title;        // the column's title in the result
  bool is_average = false;  // avg(): `aggregate` is sum, and the sum is divided by the count
  bool has_alias = false;
};

struct Predicate {
  std::string column;
  cluster::Comparison comparison{};
  Literal with;
  bool is_null_test = false;  // IS NULL, in place of a comparison
};

struct SortKey {
  Term term;
  bool is_descending = false;
};

struct Select {
  bool is_distinct = false;
  std::vector<Term> terms;
  std::string table;  // empty: the SELECT reads all keys of the database
  std::vector<Predicate> where;
  std::vector<Term> group_by;
  std::vector<SortKey> order_by;
  std::uint64_t limit = cluster::Plan::no_limit;
};

struct CreateTable {
  std::string table;
  std::vector<std::string> columns;
};

struct Insert {
  std::string table;
  std::vector<std::vector<Literal>> rows;
  bool replaces = false;
  std::vector<std::string> columns{};  // empty: all, in the order of the table
};

struct LoadSample {};

using Statement = std::variant<Select, CreateTable, Insert, LoadSample>;

[[nodiscard]] Result<Statement, std::string> parse(const std::vector<std::string>& words);

[[nodiscard]] bool is_name(std::string_view word);

}  // namespace patina::sql
