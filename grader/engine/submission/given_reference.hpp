// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Detects reference code that a handout gave to the learners, and that comes back in a submission
// as a learner's work. This happens by accident: `update` replaces an unedited starter with the
// reference.
//
// Interface:
//   remember_given(course, handed)
//       records in teacher/ which reference code these files of a handout give away
//   note_given_reference(course, tests, submission)
//       sets the receipt's problem to "given" if a file of these tests' tasks has such code
//
// A task is given if an assignment says so, or if the record says that a handout contained its
// solution. Changed comments and layout are ignored. Any other edit defeats the check, because this
// is not plagiarism detection. A workshop's handout has files that are the reference with a few
// functions left blank. Such a file is recognised by the code outside those functions.
// Thread rule: no lock is taken, so two calls at the same time must not write the same files.
#pragma once

#include <grader/engine/submission/submission.hpp>

namespace grader {

void remember_given(const Course& course, const std::map<std::string, std::string>& handed);
void note_given_reference(const Course& course, const std::vector<const Test*>& tests,
                          Submission& submission);

}  // namespace grader
