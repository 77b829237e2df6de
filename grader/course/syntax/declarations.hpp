// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Splits a C++ file into its declarations at namespace scope, mainly by matching brackets.
//
// Interface: declarations_of(text) returns the declarations in the order in which they appear.
//
// This is not a full parser. It recognises a function by parentheses that are followed by a body,
// so TEST_CASE(...) { ... } counts as a function. Code that it cannot classify gets the kind
// `other`, and one such entry may span several declarations. Any text can be read, in linear time.
// Thread rule: pure. The tokens point into the text.
#pragma once

#include <grader/course/syntax/lexer.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace grader {

struct OuterDeclaration {
  enum class Kind : std::uint8_t {
    directive,
    scope,  // the line that opens a namespace, or the brace that closes it
    function,
    other,
  };

  Kind kind = Kind::other;
  std::vector<Token> tokens;  // the code, without comments and without a function's body
  std::size_t end = 0;        // the offset after its last character

  std::size_t begin() const { return tokens.front().offset; }
  bool has_token(std::string_view text) const;
};

std::vector<OuterDeclaration> declarations_of(std::string_view text);

}  // namespace grader
