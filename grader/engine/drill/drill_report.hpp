// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Formats the result of a drill (drill.hpp) for the terminal.
//
// Interface:
//   drill_text(task, bugs, result)          the rejected tests, and how many bugs were caught
//   reveal_survivor(course, task, result)   describes one bug that was not caught; each call
//                                           describes the next. REQUIRES: there is a survivor
//
// Invariant: neither function names a mutant, and only reveal_survivor() says what a mutant does.
// Thread rule: call while the task's KnownBugs object, which holds the lock, is alive.
#pragma once

#include <grader/engine/drill/drill.hpp>

#include <string>

namespace grader {

std::string drill_text(const Task& task, const KnownBugs& bugs, const DrillResult& result);
std::string reveal_survivor(const Course& course, const Task& task, const DrillResult& result);

}  // namespace grader
