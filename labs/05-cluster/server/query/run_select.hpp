// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// run_select(select, context): runs a SELECT over the regions, and gives its reply.
//
// The reply is an array of three elements: the column titles, the rows, and the cost as alternating
// names and numbers (query_meter.hpp).
// Invariants: the result takes at most result_bytes_max, and counts toward the session's footprint
// while it grows.
// REQUIRES: the statement outlives the task. Thread rule: the executor's thread.
#pragma once

#include <server/query/run_query.hpp>
#include <server/query/statement.hpp>

#include <cstddef>
#include <string>

namespace patina::sql {

inline constexpr std::size_t result_bytes_max = 8 << 20;

Task<std::string> run_select(const Select& select, QueryContext context);

}  // namespace patina::sql
