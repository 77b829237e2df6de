// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds the written parts of an assignment that the learner has not begun to answer.
//
// Interface: unanswered_parts(course, assignment). A part counts as begun once its file contains
// more than the questions, or once the learner has added a file for it, such as a PDF, to the
// assignment's folder. If the assignment has several parts, the added file must be named after its
// part: why.pdf or why-2.jpg for the part "why".
// Thread rule: no shared mutable state; the functions only read files.
#pragma once

#include <grader/course/manifest.hpp>

#include <vector>

namespace grader {

std::vector<WrittenPart> unanswered_parts(const Course& course, const Assignment& assignment);

}  // namespace grader
