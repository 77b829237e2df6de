// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Collects the written answer from a submission, and lists the submission's other files that are
// not judged as code.
//
// Interface:
//   with_written_part(course, tests)   the assignments of these tests that ask for a written answer
//   take_answers(course, assignments, entries, submission)   adds the entries that are not judged
//                                                            as code to submission.written, with
//                                                            the answer first
//
// Learners may rename, export or photograph an answer, so all their documents and pictures are
// shown. Other files are only listed by name, but they too count as possible parts of the answer,
// unless they are C++ files.
// Invariant: no entry is dropped silently. Each is either judged as code, or listed, or included in
// a count of the files that come from the course or from a tool.
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <grader/engine/submission/submission.hpp>

namespace grader {

std::set<const Assignment*> with_written_part(const Course& course,
                                              const std::vector<const Test*>& tests);
void take_answers(const Course& course, const std::set<const Assignment*>& assignments,
                  const std::vector<Entry>& entries, Submission& submission);

}  // namespace grader
