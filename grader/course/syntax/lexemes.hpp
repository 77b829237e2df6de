// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The tokens of lexer.hpp with their line and column, for code that reads declarations.
//
// Interface: lexemes_of(text) returns the code tokens and the `//` comments. A whole preprocessor
// directive is one lexeme, with its whitespace removed.
// Thread rule: pure.
#pragma once

#include <grader/course/syntax/lexer.hpp>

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

std::vector<Lexeme> lexemes_of(const std::string& text);

}  // namespace grader
