// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Turns one learner's uploads into a submission.
//
// Interface:
//   take_in_one(course, tests, assignment, from)
//       builds a submission from the uploads in `from`. `assignment` may be null. If the assignment
//       asks for a written answer, text typed into the platform's editor counts as an answer too,
//       and `tests` may be empty
//   store_copies(files, folder)
//       saves the files of a written answer in `folder`, and clears their `bytes`
//
// A problem with one submission is reported in that learner's row, and does not stop the others.
// Thread rule: no lock is taken, so two calls at the same time must not write the same files.
#pragma once

#include <grader/engine/class/handed_in.hpp>
#include <grader/engine/submission/submission.hpp>

namespace grader {

Submission take_in_one(const Course& course, const std::vector<const Test*>& tests,
                       const Assignment* assignment, const HandedIn& from);
void store_copies(std::vector<WrittenFile>& files, const std::filesystem::path& folder);

}  // namespace grader
