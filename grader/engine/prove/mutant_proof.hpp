// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Proves one mutant: do the tests named in the mutant's note fail, and for the reason given there?
//
// Interface:
//   tests_to_run(course, mutant, request)           what the proof runs, by mode
//   prove_mutant(course, mutant, request, shared)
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
