// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A blind trial runs wrong solutions that were written without seeing the tests. Such a patch has
// no note that says which test must fail, so the only question is whether any test fails.
//
// Interface:
//   load_trial(course, folder)                loads each TASK-NAME.diff as a mutant without a note
//   try_patch(course, patch, tests, shared)   runs the tests in the plain build until one fails
//
// Invariant: a patch that does not apply or compile is broken, and never counts as killed.
// Thread rule: different patches may be tried at once.
#pragma once

#include <grader/engine/prove/proof.hpp>
#include <grader/engine/prove/shared_build.hpp>

namespace grader {

// Throws a UsageError if the folder has no patch, or one that is too large or names no task.
std::vector<Mutant> load_trial(const Course& course, const std::filesystem::path& folder);

MutantProof try_patch(const Course& course, const Mutant& patch,
                      const std::vector<const Test*>& tests, SharedBuild& shared);

}  // namespace grader
