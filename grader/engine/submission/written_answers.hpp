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
//   is_answer_to(file, part, parts)    is the file a part of the answer to `part`?
//   is_answer_note(note)               does this note of a receipt only name a file of the answer?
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

// A file belongs to `part` unless its checksum is empty, or it is named after another of `parts`
// and not after `part`. If several names fit, the closest counts: "why-not.pdf" is named after
// the part "why-not", and not after "why". An embedded picture has no checksum: it counts through
// its text, whose checksum covers it.
// REQUIRES: `part` is one of `parts`, which are the teacher's file names.
bool is_answer_to(const WrittenFile& file, const std::string& part,
                  const std::vector<std::string>& parts);
bool is_answer_note(const std::string& note);

}  // namespace grader
