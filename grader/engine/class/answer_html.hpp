// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Renders the files of one learner's written answer as HTML, for answers.html.
//
// Interface: answer_html(files, questions) shows texts and pictures, links to other documents, and
// lists the unused files. A text is shown in full. The parts that repeat the questions are dimmed.
// Invariant: no HTML that a learner wrote is passed through, and no URL in an answer is loaded.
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
