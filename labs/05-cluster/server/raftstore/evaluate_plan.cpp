// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/evaluate_plan.hpp>

#include <patina/cluster/run_plan.hpp>

namespace patina::cluster {

std::vector<Row> evaluate_plan(const Plan& plan, const std::vector<Row>& rows) {
  return run(plan, rows);
}

}  // namespace patina::cluster
