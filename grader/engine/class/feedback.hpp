// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Writes the feedback that a teacher returns to the learners.
//
// Interface:
//   findings_of(course, run, dropped)   what the tests found in one upload
//   learner_report(row, scale)          the learner's name, grade and remark, then the findings
//   feedback_zip(rows, scale, cache)    a zip with the report of each row that has a `reply_to`,
//                                       named so that Canvas and Moodle deliver it
//                                       (docs/decisions/0049)
//
// Invariant: the same rows give the same bytes.
// Thread rule: pure, except that feedback_zip() owns the folder `cache`.
#pragma once

#include <grader/engine/class/grade_import.hpp>

namespace grader {

std::string findings_of(const Course& course, RunResult run, const std::set<std::string>& dropped);
std::string learner_report(const ClassRow& row, const Scale& scale);
std::string feedback_zip(const GradedRows& rows, const Scale& scale,
                         const std::filesystem::path& cache);

}  // namespace grader
