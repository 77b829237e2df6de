// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/query/tokens.hpp>

#include <patina/base/unexpected.hpp>

#include <algorithm>
#include <optional>
#include <utility>

namespace patina::sql {
namespace {

constexpr std::string_view blanks = " \t\r\n";
constexpr std::string_view comparison_signs = "=<>!";
constexpr std::string_view punctuation = "(),*;";
constexpr std::string_view word_ends = " \t\r\n=<>!(),*;'\"";

bool is_among(char c, std::string_view characters) {
  return characters.find(c) != std::string_view::npos;
}

// Takes a quoted text off `rest`. Two quotes within it stand for one.
std::optional<std::string> take_text(std::string_view& rest) {
  const char quote = rest.front();
  std::string text;
  for (;;) {
    const std::size_t end = rest.find(quote, 1);
    if (end == std::string_view::npos) return std::nullopt;
    text += rest.substr(1, end - 1);
    rest.remove_prefix(end + 1);
    if (!rest.starts_with(quote)) return text;
    text += quote;
  }
}

Token take_unquoted(std::string_view& rest) {
  Token token{Token::Kind::symbol, {}};
  std::size_t size = 1;
  if (is_among(rest.front(), comparison_signs)) {
    size = rest.find_first_not_of(comparison_signs);
  } else if (!is_among(rest.front(), punctuation)) {
    token.kind = Token::Kind::word;
    size = rest.find_first_of(word_ends);
  }
  token.text = rest.substr(0, size);
  rest.remove_prefix(token.text.size());
  return token;
}

}  // namespace

Result<std::vector<Token>, std::string> tokenize(std::string_view statement) {
  if (statement.size() > statement_bytes_max)
    return unexpected("a statement has at most " + std::to_string(statement_bytes_max) +
                      " bytes: insert fewer rows at a time");
  std::vector<Token> tokens;
  for (std::string_view rest = statement; !rest.empty();) {
    const bool may_be_name = rest.starts_with('"');
    if (is_among(rest.front(), blanks)) {
      rest.remove_prefix(1);
    } else if (!is_among(rest.front(), "'\"")) {
      tokens.push_back(take_unquoted(rest));
    } else if (std::optional<std::string> text = take_text(rest)) {
      tokens.push_back({Token::Kind::text, std::move(*text), may_be_name});
    } else {
      return unexpected(std::string("syntax error: a text lacks its closing quote"));
    }
  }
  tokens.emplace_back();
  return tokens;
}

std::string lower(std::string_view word) {
  std::string text(word);
  for (char& c : text)
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  return text;
}

std::string excerpt(std::string_view text) {
  constexpr std::size_t bytes_max = 64;
  return "'" + std::string(text.substr(0, bytes_max)) + (text.size() > bytes_max ? "...'" : "'");
}

}  // namespace patina::sql
