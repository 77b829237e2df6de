// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A drill: which of a task's known bugs do the learner's own tests catch? (Decision 0085.)
//
// Interface: drill(course, bugs, tests, jobs, progress). `course` must include the learner's own
// tests.
//
// Invariants: a test counts only if it passes on the reference, and in the shared build while no
// bug is switched on. A bug is caught if a test that counts fails on it. Nothing is recorded, and
// the learner's src/ is neither read nor written. A fault of the machine is a MachineError.
// Thread rule: as judge().
#pragma once

#include <grader/course/request.hpp>
#include <grader/engine/drill/known_bugs.hpp>
#include <grader/engine/drill/rejection.hpp>

#include <set>
#include <string>
#include <vector>

namespace grader {

struct DrillResult {
  std::vector<Rejection> rejections;
  std::size_t tests_counted = 0;  // if 0, no bug was tried
  std::vector<Mutant> survivors;
  // Test files that do not compile in the shared build, and so need a separate build for each bug.
  std::set<std::string> unshared_files;
};

DrillResult drill(const Course& course, const KnownBugs& bugs,
                  const std::vector<const Test*>& tests, int jobs, const Progress& progress);

}  // namespace grader
