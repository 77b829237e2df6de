// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The written answers that a learner has not begun.
//
// Interface: unanswered_parts(course, assignment). A part is begun once its file has more than the
// questions, or the assignment's folder has a file of the learner's own for it, such as a PDF. If
// there are several parts, that file must be named after its part: why.pdf or why-2.jpg for "why".
// Thread rule: reads only.
#pragma once

#include <grader/course/manifest.hpp>

#include <vector>

namespace grader {

std::vector<WrittenPart> unanswered_parts(const Course& course, const Assignment& assignment);

}  // namespace grader
