// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The grader's C++ lexer, for all code that must distinguish C++ code from comments and literals.
//
// Interface:
//   Lexer lexer(text);  while (const Token token = lexer.next()) ...
//   unspliced(text)       the text without line splices (a backslash followed by a newline)
//   directives_of(text)   the first line of each preprocessor directive, after its `#`
//
// Any text can be read, in linear time. Each punctuation character (a `sign`) is a token of its
// own, except that `::` is one token.
// Invariant: concatenating the tokens gives back the text exactly, so a token may contain splices.
// Thread rule: one thread for each Lexer.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace grader {

enum class TokenKind {
  blank,
  newline,
  line_comment,
  block_comment,
  word,         // a name or a number
  literal,      // "text", 'c', or <name> after #include
  raw_literal,  // with its prefix
  directive,    // the `#` that begins a preprocessor directive
  sign,
};

struct Token {
  TokenKind kind = TokenKind::blank;
  std::string_view text;  // empty at the end of the input
  std::size_t offset = 0;

  explicit operator bool() const { return !text.empty(); }
  bool is_code() const { return kind >= TokenKind::word; }
};

class Lexer {
 public:
  explicit Lexer(std::string_view text) : text_(text) {}

  Token next();

 private:
  char peek() const { return at_ < text_.size() ? text_[at_] : '\n'; }
  char take();
  bool take_if(char wanted);
  TokenKind take_token();
  TokenKind take_line_comment();
  TokenKind take_block_comment();
  TokenKind take_literal(char closing);
  TokenKind take_number(char last);
  TokenKind take_name(std::size_t begin);

  std::string_view text_;
  std::size_t at_ = 0;
  Token last_;  // the last code token on the current line
  bool expects_header_ = false;
};

bool is_identifier_byte(char c);
std::string unspliced(std::string_view text);
std::vector<std::string_view> directives_of(std::string_view text);

}  // namespace grader
