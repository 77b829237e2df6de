// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// TokenReader: the parser's cursor over the tokens of a statement. It also keeps the first error.
//
// Interface:
//   reader.take("from")        steps over this keyword or symbol if it is next
//   reader.expect("by")        the same, and it is an error if something else is next
//   reader.name(what), literal(), count()
//                              consume the next token as a name, a literal or a non-negative
//                              integer
//   reader.fail(sentence), fail_expecting(what)
//                              record an error that the caller has found
//
// Invariants: after an error, the reader is at the end and consumes nothing more. So every loop of
// the parser ends, and the parser needs to check error() only once, when it has finished.
// Thread rule: one thread.
#pragma once

#include <server/query/statement.hpp>
#include <server/query/tokens.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::sql {

class TokenReader {
 public:
  explicit TokenReader(std::vector<Token> tokens) : tokens_(std::move(tokens)) {}

  [[nodiscard]] const Token& next() const { return tokens_[at_]; }
  [[nodiscard]] bool is_at_number() const;
  [[nodiscard]] const std::optional<std::string>& error() const { return error_; }

  bool take(std::string_view word);
  void expect(std::string_view word);
  std::string name(std::string_view what);
  Literal literal();
  std::uint64_t count();

  void fail(std::string sentence);
  void fail_expecting(std::string_view what);

 private:
  std::int64_t integer();

  std::vector<Token> tokens_;
  std::size_t at_ = 0;
  std::optional<std::string> error_;
};

}  // namespace patina::sql
