// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/encoding.hpp>
#include <grader/course/syntax/lexer.hpp>

#include <algorithm>

namespace grader {
namespace {

constexpr std::size_t raw_delimiter_bytes_max = 16;

bool is_digit_byte(char c) { return c >= '0' && c <= '9'; }
bool is_blank_byte(char c) { return c == ' ' || c == '\t' || (c >= '\v' && c <= '\r'); }

// Skips the line splices (a backslash and a newline) at offset `at`. Like GCC and clang, it allows
// spaces between the backslash and the newline.
std::size_t after_splices(std::string_view text, std::size_t at) {
  while (at < text.size() && text[at] == '\\') {
    std::size_t end = std::min(text.find_first_not_of(" \t", at + 1), text.size());
    if (text.substr(end).starts_with('\r')) ++end;
    if (!text.substr(end).starts_with('\n')) break;
    at = end + 1;
  }
  return at;
}

}  // namespace

bool is_identifier_byte(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || is_digit_byte(c) || c == '_' ||
         c == '$' || static_cast<unsigned char>(c) >= 0x80;
}

inline char Lexer::take() {
  const char taken = text_[at_++];
  if (peek() == '\\') at_ = after_splices(text_, at_);
  return taken;
}

bool Lexer::take_if(char wanted) { return peek() == wanted && take() == wanted; }

Token Lexer::next() {
  if (at_ == text_.size()) return {};
  const std::size_t begin = at_;
  const TokenKind kind = take_token();
  const Token token{kind, text_.substr(begin, at_ - begin), begin};
  if (token.is_code() || kind == TokenKind::newline) {
    expects_header_ = last_.kind == TokenKind::directive && token.text == "include";
    last_ = token.is_code() ? token : Token{};
  }
  return token;
}

TokenKind Lexer::take_token() {
  const std::size_t begin = at_;
  if (begin == 0 && text_.starts_with(utf8_mark)) at_ = utf8_mark.size();
  if (peek() == '\\') at_ = after_splices(text_, at_);
  while (is_blank_byte(peek())) take();
  if (at_ != begin) return TokenKind::blank;
  if (peek() == '\n') {
    ++at_;  // a splice after the newline belongs to the next line
    return TokenKind::newline;
  }
  const char first = take();
  if (is_digit_byte(first)) return take_number(first);
  if (is_identifier_byte(first)) return take_name(begin);
  if (first == '/' && take_if('/')) return take_line_comment();
  if (first == '/' && take_if('*')) return take_block_comment();
  if (first == '"' || first == '\'') return take_literal(first);
  if (first == '<' && expects_header_) return take_literal('>');
  if (first == ':') take_if(':');
  return first == '#' && !last_ ? TokenKind::directive : TokenKind::sign;
}

TokenKind Lexer::take_line_comment() {
  const std::string_view line = text_.substr(at_, text_.find('\n', at_) - at_);
  at_ = after_splices(text_, at_ + std::min(line.find('\\'), line.size()));
  while (peek() != '\n') take();
  return TokenKind::line_comment;
}

TokenKind Lexer::take_block_comment() {
  while (at_ < text_.size())
    if (take() == '*' && peek() == '/') break;
  if (at_ < text_.size()) ++at_;  // a splice after the closing */ is not part of the comment
  return TokenKind::block_comment;
}

// A literal without its closing character ends at the end of the line.
TokenKind Lexer::take_literal(char closing) {
  while (peek() != '\n' && peek() != closing)
    if (take() == '\\' && closing != '>' && peek() != '\n') take();
  take_if(closing);
  return TokenKind::literal;
}

// Reads the rest of a number. The standard's "preprocessing numbers" include forms such as 1'000,
// 0x1.fp-3, 10ms.
TokenKind Lexer::take_number(char last) {
  for (;; last = take()) {
    const char c = peek();
    if (c == '\'') {
      const std::size_t after = after_splices(text_, at_ + 1);
      if (after == text_.size() || !is_identifier_byte(text_[after])) break;
    } else if (c == '+' || c == '-') {
      if (last != 'e' && last != 'E' && last != 'p' && last != 'P') break;
    } else if (c != '.' && !is_identifier_byte(c)) {
      break;
    }
  }
  return TokenKind::word;
}

// Reads the rest of a name. If the name is the prefix of a raw string, such as R, this reads the
// whole string. Line splices have no effect in a raw string.
TokenKind Lexer::take_name(std::size_t begin) {
  while (is_identifier_byte(peek())) take();
  if (peek() != '"') return TokenKind::word;
  const std::string name = unspliced(text_.substr(begin, at_ - begin));
  const bool is_raw = name == "R" || name == "LR" || name == "uR" || name == "UR" || name == "u8R";
  const std::size_t size = text_.substr(at_ + 1, raw_delimiter_bytes_max + 1).find('(');
  if (!is_raw || size == std::string_view::npos) return TokenKind::word;
  const std::string closing = ')' + std::string(text_.substr(at_ + 1, size)) + '"';
  const std::size_t end = text_.find(closing, at_);
  at_ = end == std::string_view::npos ? text_.size() : end + closing.size();
  return TokenKind::raw_literal;
}

std::string unspliced(std::string_view text) {
  std::string joined;
  for (std::size_t at = after_splices(text, 0); at < text.size(); at = after_splices(text, at + 1))
    joined += text[at];
  return joined;
}

// Every run calls this function on hundreds of files, so it avoids the lexer where it can. Only
// splices, block comments and raw strings span lines. Until the first of these appears, a `#` in
// the first column is certain to begin a directive.
std::vector<std::string_view> directives_of(std::string_view text) {
  constexpr std::size_t none = std::string_view::npos;
  std::vector<std::string_view> directives;
  Lexer lexer(text);
  Token token;
  bool is_plain = true;
  for (std::size_t from = 0, at = 0; (at = text.find('#', from)) != none; from = at + 1) {
    const std::string_view gap = text.substr(from, at - from);
    is_plain =
        is_plain && gap.find('\\') == none && gap.find("/*") == none && gap.find("R\"") == none;
    const bool is_certain = is_plain && gap.ends_with('\n');
    while (!is_certain && token.offset + token.text.size() <= at) token = lexer.next();
    if (is_certain || token.kind == TokenKind::directive)
      directives.push_back(text.substr(at + 1, text.find('\n', at) - at - 1));
  }
  return directives;
}

}  // namespace grader
