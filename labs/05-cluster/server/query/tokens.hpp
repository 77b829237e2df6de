// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tokens: splits an SQL statement into tokens.
//
// Interface:
//   tokenize(statement)  its tokens, or what is wrong
//   excerpt(text)        the beginning of a user's text, in quotes, for an error
//
// Invariants: the last token, and no other, has the kind `end`.
// Thread rule: pure functions.
#pragma once

#include <patina/result.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace patina::sql {

inline constexpr std::size_t statement_bytes_max = 64 << 10;

struct Token {
  enum class Kind : std::uint8_t {
    word,    // a keyword, a name or a number
    text,    // was in quotes
    symbol,  // a comparison, or one of ( ) , * ;
    end,
  };
  Kind kind = Kind::end;
  std::string text;
  bool may_be_name = false;  // it was in double quotes, which in SQL may also name a column
};

[[nodiscard]] Result<std::vector<Token>, std::string> tokenize(std::string_view statement);

[[nodiscard]] std::string lower(std::string_view word);
[[nodiscard]] std::string excerpt(std::string_view text);

}  // namespace patina::sql
