// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Puts the comments of a newer starter, its contracts, into a file that a learner has edited.
//
// Interface:
//   with_contracts(text, older, newer)   the text with the newer comments. `older` holds earlier
//                                        starters, and first the one that the text is based on
//
// A comment is found by the declaration below it, or by the words that any starter had there. So
// the file may be reformatted, and may hold text that is older than its base. Lines of a comment
// that no starter had are the learner's, and stay.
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
  bool is_complete = true;  // has every change of the course found its place?
};

MergedSource with_contracts(const std::string& text, const std::vector<Outline>& older,
                            const Outline& newer);

// " these words ", whatever the line breaks and the slashes; empty if there are none.
std::string comment_words(const std::vector<std::string>& lines);

}  // namespace grader
