// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a learner's program printed is data, never a command: to a terminal, to a CI system, to a
// browser, to a parser.
//
// Interface:
//   printable(text)             valid UTF-8 of lines; escape sequences gone, controls spelled out
//   one_line(text)              the same on one line
//   head_and_tail(text, ..)     the first and last lines, and how many were left out between
//   cut_bytes(text, most)       at most so many bytes, never through the middle of a character
//   escape_markup(text)         for XML and HTML, in text and in quoted attributes
//   markup_of(text)             the same of what is made printable first
//   without_workflow_commands(text)   no line that GitHub's runner would take for a command
//
// ENSURES: all of them return valid UTF-8 without control characters other than newline and tab,
// and without the invisible characters that reorder text.
// Thread rule: pure functions.
#pragma once

#include <grader/course/encoding.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace grader {

std::string printable(std::string_view text);
std::string one_line(std::string_view text);

struct Excerpt {
  std::string head;
  std::string tail;  // empty if nothing was left out
  std::size_t left_out_lines = 0;
};
Excerpt head_and_tail(std::string_view text, std::size_t head_lines, std::size_t tail_lines);

std::string cut_bytes(std::string_view text, std::size_t most_bytes);
std::string escape_markup(std::string_view text);
std::string markup_of(std::string_view text);
std::string without_workflow_commands(std::string_view text);

}  // namespace grader
