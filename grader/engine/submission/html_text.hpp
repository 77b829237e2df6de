// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Converts HTML from a platform's editor or a word processor to plain text.
//
// Interface: text_of_html(html) keeps words, lines, a table's columns and a list's numbers.
// Invariant: anything that plain text cannot show, such as a picture, is replaced by a placeholder
// (html_marks.hpp). An unknown tag is kept as it was typed, so Box<T> survives. The conversion
// takes linear time.
// Thread rule: pure.
#pragma once

#include <string>

namespace grader {

std::string text_of_html(const std::string& html);

}  // namespace grader
