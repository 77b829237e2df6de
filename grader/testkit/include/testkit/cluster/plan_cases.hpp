// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Compares run, merge and finish (5f) with the model on random plans. The rows are split into pages
// at random. The pages' results are merged in a random order, but each merge joins only adjacent
// results.
// Thread rule: the test has no other thread.
#pragma once

#include <testkit/cluster/plan_model.hpp>

namespace testkit::cluster {

// The learner's functions are passed as pointers, so editing them does not recompile the generator.
struct PlanFunctions {
  PlanRows (*run)(const patina::cluster::Plan&, const PlanRows&);
  PlanRows (*merge)(const patina::cluster::Plan&, PlanRows, PlanRows);
  PlanRows (*finish)(const patina::cluster::Plan&, PlanRows);
};

void check_plan_functions(const PlanFunctions& functions);

}  // namespace testkit::cluster
