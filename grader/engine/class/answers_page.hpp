// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Generates answers.html, where a teacher reads the written answers. The page shows the questions
// once, and then a card for each learner, in the order of decisions.csv.
//
// Interface: answers_page(course, lab, ledger). The page has no script, and loads only the pictures
// in records/answers.
// Thread rule: pure, except that it reads the questions from disk.
#pragma once

#include <grader/engine/class/ledger.hpp>

namespace grader {

std::string answers_page(const Course& course, const Lab& lab, const Ledger& ledger);

}  // namespace grader
