// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Generates index.html, the page that a teacher opens first: what to do next, all points, the
// rules for which most submissions lose points, and the log.
//
// Interface: class_page(course, lab, results, lists). The page has no script, and works offline.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/next_steps.hpp>

namespace grader {

struct ClassLists {
  StepLists to_take;
  StepLists to_know;
};

std::string class_page(const Course& course, const Lab& lab, const ClassResults& results,
                       const ClassLists& lists);
// "Ada (101): 30 -> 27 (tests 30, adjust -10%)"
std::string log_sentence(const LogLine& line, const Learners& learners);

}  // namespace grader
