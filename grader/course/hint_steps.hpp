// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The steps of a task in hints.md, by which a learner gets only the hints about the failing test.
//
//     ## 2b
//     <!-- step lock: 01-02 18 -->       the step "lock" has the tests 2b.01, 2b.02 and 2b.18
//     ### 1. Nudge
//     <!-- for: lock -->                 the passage up to the next mark is about this step
//
// Interface:
//   read_hint_steps(root, lab)   each task's steps; a task without any is absent
//   steps_about(steps, test)     the names of the test's steps, or of its sibling's. A test that no
//                                step lists is about all of them
//   text_about(rung, names)      the rung's passages about these steps, and its unmarked one
// Thread rule: pure, but for reading the file.
#pragma once

#include <grader/course/hints.hpp>

#include <map>
#include <set>
#include <string>
#include <vector>

namespace grader {

struct HintStep {
  std::string name;
  std::set<std::string> tests;  // A word that is no number stays, so that course-check can name it.
};

std::map<std::string, std::vector<HintStep>> read_hint_steps(const std::filesystem::path& root,
                                                             const Lab& lab);
std::set<std::string> steps_about(const std::vector<HintStep>& steps, const Test* test);
std::string text_about(const Rung& rung, const std::set<std::string>& names);

}  // namespace grader
