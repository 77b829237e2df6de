// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Updates the contracts (the comments of a starter file) in a file that a learner has edited.
//
// Interface:
//   with_contracts(text, older, newer)   the text with the newer comments. `older` holds earlier
//                                        starters, beginning with the one that the text is based on
//
// A comment is located by the declaration below it, or by the wording that it had in any starter.
// This works even if the file was reformatted, or has comments that are older than its base.
// Comment lines that were in no starter are the learner's own, and are kept.
// Invariants: no token of the code changes. A second call changes nothing.
// REQUIRES: `older` is not empty, and lines end in LF.
// Thread rule: pure.
#pragma once

#include <grader/engine/handout/outline.hpp>

#include <string>
#include <vector>

namespace grader {

struct MergedSource {
  std::string text;
  bool is_complete = true;  // could every change of the course be applied?
};

MergedSource with_contracts(const std::string& text, const std::vector<Outline>& older,
                            const Outline& newer);

// Normalises a comment to its words, without slashes or line breaks, and with a space at each end:
// " these words ". Returns "" if the comment has no words.
std::string comment_words(const std::vector<std::string>& lines);

}  // namespace grader
