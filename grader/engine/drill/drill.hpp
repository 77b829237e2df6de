// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Runs a drill: finds out which of a task's known bugs (its mutants) the learner's own tests catch
// (decision 0085). To save time, the bugs are compiled into one *shared build*, in which an
// environment variable switches on one bug at a time.
//
// Interface: drill(course, bugs, tests, jobs, progress). `course` must include the learner's own
// tests.
//
// Invariants: a learner's test counts only if it passes twice: on the reference, and in the shared
// build with all bugs switched off. A bug is caught if such a test fails on it. A drill does not
// change the learner's recorded progress, and neither reads nor writes the learner's src/. A fault
// of the machine throws MachineError.
// Thread rule: the same as for judge().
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
