// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// evaluate_plan(plan, rows): the coprocessor's result for one page of a region's rows.
//
// It forwards to run() of task 5f. This header does not include the task, so that an edit in 5f
// does not recompile the raftstore.
// Thread rule: a pure function.
#pragma once

#include <patina/cluster/plan.hpp>

#include <vector>

namespace patina::cluster {

std::vector<Row> evaluate_plan(const Plan& plan, const std::vector<Row>& rows);

}  // namespace patina::cluster
