// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a drill prints.
//
// Interface:
//   drill_text(task, bugs, result)       the tests that do not count, and the bugs that were caught
//   reveal_survivor(course, task, result)   the note's sentence about one that got through. Each
//                                        call takes the next. REQUIRES: there is a survivor
//
// Invariant: neither names a mutant, and only the second says what one does.
// Thread rule: while the task's KnownBugs live.
#pragma once

#include <grader/engine/drill/drill.hpp>

#include <string>

namespace grader {

std::string drill_text(const Task& task, const KnownBugs& bugs, const DrillResult& result);
std::string reveal_survivor(const Course& course, const Task& task, const DrillResult& result);

}  // namespace grader
