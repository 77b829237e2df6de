// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks that the tests catch one mutant. Each mutant has a note that names the tests that must
// fail, and the verdict and rule with which they must fail.
//
// Interface:
//   tests_to_run(course, mutant, request)           the tests to run, for each sanitizer mode
//   prove_mutant(course, mutant, request, shared)   runs them, and compares with the note
//
// Invariant: if a mutant is not killed in the task's shared build, it is built alone from its
// patch, and that result counts.
// Thread rule: different mutants may be proved at once.
#pragma once

#include <grader/engine/prove/proof.hpp>
#include <grader/engine/prove/shared_build.hpp>

namespace grader {

TestsByMode tests_to_run(const Course& course, const Mutant& mutant, const ProveRequest& request);
MutantProof prove_mutant(const Course& course, const Mutant& mutant, const ProveRequest& request,
                         SharedBuild& shared);

}  // namespace grader
