// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// C++ source as names, literals, signs, `//` comments and lines of the preprocessor.
//
// Interface: lexemes_of(text). Each sign is a lexeme of its own, except in `::`. A line of the
// preprocessor is one lexeme, without its blanks. Any text can be read, also one that is no C++.
// Thread rule: pure.
#pragma once

#include <string>
#include <vector>

namespace grader {

struct Lexeme {
  std::string text;
  std::size_t line = 0;  // from 0
  std::size_t column = 0;
  bool begins_line = false;
  std::size_t offset = 0;
};

bool is_identifier_byte(char c);
std::vector<Lexeme> lexemes_of(const std::string& text);

}  // namespace grader
