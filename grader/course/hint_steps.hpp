// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// hints.md can divide a task into steps, so that a learner gets only the hints about the step whose
// test fails.
//
//     ## 2b
//     <!-- step lock: 01-02 18 -->       the step "lock" has the tests 2b.01, 2b.02 and 2b.18
//     ### 1. Nudge
//     <!-- for: lock -->                 the passage up to the next mark is about this step
//
// Interface:
//   read_hint_steps(root, lab)  the steps of each task; a task without steps has no entry
//   steps_about(steps, test)    the names of the steps that list the test. A hidden test also
//                               matches the steps of its sibling, the public test of the same
//                               rule. If no step matches, the names of all steps
//   text_about(rung, names)     the passages of one hint level (a rung) that are about these steps,
//                               and the passage that has no mark
// Thread rule: pure, except that the file is read.
#pragma once

#include <grader/course/hints.hpp>

#include <map>
#include <set>
#include <string>
#include <vector>

namespace grader {

struct HintStep {
  std::string name;
  // Test ids. A malformed entry is kept, so that course-check can report it.
  std::set<std::string> tests;
};

std::map<std::string, std::vector<HintStep>> read_hint_steps(const std::filesystem::path& root,
                                                             const Lab& lab);
std::set<std::string> steps_about(const std::vector<HintStep>& steps, const Test* test);
std::string text_about(const Rung& rung, const std::set<std::string>& names);

}  // namespace grader
