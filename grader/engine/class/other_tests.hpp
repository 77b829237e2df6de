// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The public tests may change after a learner has run `submit`. The work can then lose points on
// tests that the learner never saw. This file detects that case, so that the teacher can review the
// grade (docs/decisions/0061). It compares two stamps, which record the version of the tests
// (submission/stamp.hpp): the submission's stamp, and `own`, that of the teacher's course.
//
// Interface:
//   note_other_tests(course, own, judged)
//       adds a note for each task that loses points, if the task's tests have changed since
//       `submit`, or the task was added to the assignment after `submit`
//   settle_other_tests(judged, published, row)
//       cancels the review of `row` if the same files already have a published grade, and the noted
//       tasks fail no test now that they did not fail then
//
// Thread rule: pure.
#pragma once

#include <grader/engine/class/class_rows.hpp>

namespace grader {

inline constexpr const char* other_tests_review = "other-tests";

void note_other_tests(const Course& course, const std::string& own, JudgedHandedIn& judged);
void settle_other_tests(const JudgedHandedIn& judged, const ClassRow& published, ClassRow& row);

}  // namespace grader
