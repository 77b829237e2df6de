// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What was typed into a platform's editor, or exported from a word processor, as plain text.
//
// Interface: text_of_html(html) keeps words, lines, a table's columns and a list's numbers.
// Invariant: what a browser would show and plain text cannot leaves a mark (html_marks.hpp). A tag
// that is not known here stays as it was typed, so Box<T> survives. The time is linear.
// Thread rule: pure.
#pragma once

#include <string>

namespace grader {

std::string text_of_html(const std::string& html);

}  // namespace grader
