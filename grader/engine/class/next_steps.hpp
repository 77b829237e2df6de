// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tells a teacher what a class still needs, by learner, sheet and row. The terminal and index.html
// show the same lists.
//
// Interface:
//   steps_to_take(results, grades)       one list for each kind of thing that the teacher must do
//   things_to_know(results, absent)      who and what does not count, and what may be a slip
//
// `grades` is empty if there is no platform. No list is empty.
// Invariant: each learner without a grade is in a list, with the grade that the platform may still
// show.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/grade_import.hpp>

namespace grader {

struct ListedStep {
  std::string text;
  std::string link = {};    // a relative address; may be empty
  bool is_routine = false;  // the terminal may leave it out of a long list
};

struct StepList {
  std::string heading;  // says what to do
  std::vector<ListedStep> steps;
};

using StepLists = std::vector<StepList>;

StepLists steps_to_take(const ClassResults& results, const GradeImport& grades);
StepLists things_to_know(const ClassResults& results, const std::vector<std::string>& absent);

}  // namespace grader
