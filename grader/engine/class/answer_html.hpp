// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// One learner's written files, as markup for answers.html.
//
// Interface: answer_html(files, questions) shows texts and pictures, links to other documents, and
// lists the unused files. A text is shown whole, and what it has of the questions is dimmed.
// Invariant: nothing that a learner wrote becomes markup, and no address of theirs is loaded.
// Thread rule: pure.
#pragma once

#include <grader/engine/submission/written_file.hpp>

#include <vector>

namespace grader {

struct AskedPart {
  std::string file;
  std::string text;
};

std::string answer_html(const std::vector<WrittenFile>& files, const std::vector<AskedPart>& parts);

}  // namespace grader
