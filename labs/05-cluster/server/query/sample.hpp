// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The sample data set: the orders of an imaginary hardware shop.
//
// Interface:
//   sample_table()                      its name and columns
//   sample_key(i), sample_cells(i)      the row i, from 0: its key, and its other cells
// Invariants: a row depends only on i, and is the same on every machine. Recorded outputs rely on
// that.
// Thread rule: pure functions.
#pragma once

#include <server/query/table.hpp>

#include <cstddef>
#include <string>

namespace patina::sql {

inline constexpr std::size_t sample_rows = 10'000;

[[nodiscard]] Table sample_table();
[[nodiscard]] std::string sample_key(std::size_t row);
[[nodiscard]] cluster::Row sample_cells(std::size_t row);

}  // namespace patina::sql
