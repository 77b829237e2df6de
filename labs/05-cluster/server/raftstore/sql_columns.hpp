// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// SQL columns: what QUERY needs from a region beyond a plan of task 5f. The region computes derived
// columns, which a plan requests by setting flag bits in a column number. It also reports an error
// for any row on which the plan's result would differ from SQL's.
//
// Interface:
//   column | upper_half                the upper 32 bits of its integers (evaluate_plan.hpp)
//   column | null_test                 1 where the column is null, and otherwise 0
//   digits << 8 | bytes | integer_key  the key after a prefix of `bytes`, as an integer
//                                      if it is one
//   ... | text_order                   a flag for a condition on the key: the query fails if
//                                      comparing the key as a text and as a number give different
//                                      results
//   padded(key, digits)                an integer key as it is stored
//   integer_in(text, digits)           the reverse of padded(); with 0 digits it accepts any
//                                      padding
//   sql_objection(plan, row, is_raw)   why the query has to fail; `is_raw`: SET wrote the value
//   add_derived_columns(plan, rows)    computes the derived cells, inserts them into the rows, and
//                                      renumbers the plan's columns
// Thread rule: pure functions.
#pragma once

#include <server/raftstore/evaluate_plan.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patina::cluster {

inline constexpr std::uint64_t null_test = upper_half >> 1;
inline constexpr std::uint64_t integer_key = upper_half >> 2;
inline constexpr std::uint64_t text_order = upper_half >> 3;

// Is the cell a text that spells a number, such as a fraction that INCRBYFLOAT wrote?
bool is_number_in_text(const Cell& cell);
std::string padded(std::int64_t key, std::size_t digits);
std::optional<std::int64_t> integer_in(std::string_view text, std::size_t digits);
std::optional<std::string> sql_objection(const Plan& plan, const Row& row, bool is_raw);
void add_derived_columns(Plan& plan, std::vector<Row>& rows);

}  // namespace patina::cluster
