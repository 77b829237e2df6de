// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The body of a card on answers.html: an upload's written files, sorted into the parts.
//
// Interface: answer_html(card, parts) has a section for each part, then the files that count for
// several parts, and then a list of the files that count for none. The questions in `parts` must
// be printable and without embedded pictures, as the text of a WrittenFile is.
// Invariant: all that a learner wrote is escaped. That includes the source of an HTML file, which
// report/pages/answers.js replaces in the browser.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/answers_page.hpp>

namespace grader {

std::string answer_html(const AnswerCard& card, const std::vector<AnswerPart>& parts);

}  // namespace grader
