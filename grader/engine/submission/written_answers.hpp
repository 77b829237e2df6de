// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The written answer in a submission, and every other file of it that is not judged.
//
// Interface:
//   with_written_part(course, tests)   the assignments of these tests that ask for a written answer
//   take_answers(course, assignments, entries, submission)   adds the entries that are not judged
//                                                            as code to submission.written, with
//                                                            the answer first
//
// Learners may rename, export or photograph an answer, so all their documents and pictures are
// shown. Their other files, except C++, are listed, and may be the answer too.
// Invariant: each entry is taken as code, or listed, or counted as a file of the course or a tool.
// Thread rule: reads only.
#pragma once

#include <grader/engine/submission/submission.hpp>

namespace grader {

std::set<const Assignment*> with_written_part(const Course& course,
                                              const std::vector<const Test*>& tests);
void take_answers(const Course& course, const std::set<const Assignment*>& assignments,
                  const std::vector<Entry>& entries, Submission& submission);

}  // namespace grader
