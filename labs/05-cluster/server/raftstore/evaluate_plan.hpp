// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// evaluate_plan(plan, rows): the coprocessor's result for one page of a region's rows.
//
// It forwards to run() of task 5f. This header does not include the task, so that an edit in 5f
// does not recompile the raftstore.
//
// A sum of 5f wraps around on overflow. To detect that, a client also sums `column | upper_half`, a
// derived column that holds the upper 32 bits of that column's integers. answer_plan() adds the
// derived column to the rows.
// Thread rule: a pure function.
#pragma once

#include <patina/cluster/plan.hpp>

#include <cstdint>
#include <vector>

namespace patina::cluster {

inline constexpr std::uint64_t upper_half = std::uint64_t{1} << 63;

std::vector<Row> evaluate_plan(const Plan& plan, const std::vector<Row>& rows);

}  // namespace patina::cluster
