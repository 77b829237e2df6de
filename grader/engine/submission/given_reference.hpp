// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A reference that a handout has brought complete, and that comes back as a learner's work. This
// happens by accident: `update` puts it in the place of a starter that has not been edited.
//
// Interface:
//   remember_given(course, handed)   notes in .grader/ which code these files of a handout give
//   away note_given_reference(course, tests, submission)   makes "given" the receipt's problem if a
//   file
//                                    of these tests has the code of such a reference
//
// A task is given if an assignment says so, or if a handout of this clone has had it complete.
// Comments and layout do not count. Any other edit does, since this is no search for cheats. A file
// of an evening is complete but for a few functions, and is recognised by the rest.
// Thread rule: as the file system.
#pragma once

#include <grader/engine/submission/submission.hpp>

namespace grader {

void remember_given(const Course& course, const std::map<std::string, std::string>& handed);
void note_given_reference(const Course& course, const std::vector<const Test*>& tests,
                          Submission& submission);

}  // namespace grader
