// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Handles work that was packed with another version of the public tests than the version that
// judges it (docs/decisions/0061).
//
// Interface:
//   note_other_tests(course, own, judged)
//       adds a note for each task that loses points, if its tests differed or it was not assigned
//       when the work was packed. `own` is the course's stamp
//   settle_other_tests(judged, published, row)
//       ends the review of `row` if these tasks do no worse than when the same files got their
//       published grade
//
// Thread rule: pure.
#pragma once

#include <grader/engine/class/class_rows.hpp>

namespace grader {

inline constexpr const char* other_tests_review = "other-tests";

void note_other_tests(const Course& course, const std::string& own, JudgedHandedIn& judged);
void settle_other_tests(const JudgedHandedIn& judged, const ClassRow& published, ClassRow& row);

}  // namespace grader
