// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// One learner's written files, as markup for answers.html.
//
// Interface: answer_html(files, questions) shows texts and pictures, links to other documents, and
// lists the unused files. Where a text repeats the questions, a short label stands for them.
// Invariant: nothing that a learner wrote becomes markup, and no address of theirs is loaded.
// Thread rule: pure.
#pragma once

#include <grader/engine/submission/written_file.hpp>

#include <vector>

namespace grader {

// `questions` has the text of each written part.
std::string answer_html(const std::vector<WrittenFile>& files,
                        const std::vector<std::string>& questions);

}  // namespace grader
