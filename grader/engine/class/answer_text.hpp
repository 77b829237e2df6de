// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Shows a text on answers.html as it was typed, with the pictures that it names.
//
// Interface:
//   pictures_named(text, pictures)         the pictures whose file names occur in the text
//   text_as_typed(text, pictures, asked)   the markup. Each picture follows the first line that
//                                          names it. The lines that repeat `asked` are dimmed
//   lines_missing(text, asked)             how many lines of `asked` the text lacks; 0 if it
//                                          repeats none, as a learner's own file does not
//
// Invariant: no character of the text is dropped or interpreted, except blank lines at its end.
// Thread rule: pure.
#pragma once

#include <string>
#include <vector>

namespace grader {

struct AnswerPicture {
  std::string name;    // the end of its path that tells it from the upload's other pictures
  std::string figure;  // the markup that shows it
};

std::vector<AnswerPicture> pictures_named(const std::string& text,
                                          const std::vector<AnswerPicture>& pictures);
std::string text_as_typed(const std::string& text, const std::vector<AnswerPicture>& pictures,
                          const std::string& asked);
std::size_t lines_missing(const std::string& text, const std::string& asked);

}  // namespace grader
