// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/query/token_reader.hpp>

#include <algorithm>
#include <charconv>
#include <span>

namespace patina::sql {
namespace {

// Returns a hint for a feature of SQL that users are likely to try, but QUERY does not support.
std::string_view advice_on(const std::string& word, bool is_in_where) {
  if (is_in_where && (word == "or" || word == "in" || word == "("))
    return ". Conditions are joined by AND alone, and nothing nests";
  if (word == "distinct") return ". To count distinct values, count the rows of SELECT DISTINCT";
  if (word.starts_with("--") || word == "/") return ". QUERY takes no comments";
  if (word == "like" || word == "glob") return ". For a prefix, compare: key >= 'a' and key < 'b'";
  if (word == "join" || word == "having" || word == "offset" || word == "union")
    return ". QUERY has no JOIN, HAVING, OFFSET or UNION";
  if (word == "update" || word == "delete" || word == "drop")
    return ". REPLACE INTO changes a row, and the command DEL deletes one";
  return "";
}

}  // namespace

bool TokenReader::is_at_number() const {
  return next().kind == Token::Kind::word && next().text.find_first_of("+-.0123456789") == 0;
}

bool TokenReader::take(std::string_view word) {
  if (next().kind == Token::Kind::text || next().kind == Token::Kind::end) return false;
  if (lower(next().text) != word) return false;
  ++at_;
  return true;
}

void TokenReader::expect(std::string_view word) {
  if (!take(word)) fail_expecting(excerpt(word));
}

std::string TokenReader::name(std::string_view what) {
  if (next().kind == Token::Kind::word && is_name(next().text)) return tokens_[at_++].text;
  fail_expecting(std::string(what) + (next().kind == Token::Kind::text ? ", without quotes" : ""));
  return {};
}

Literal TokenReader::literal() {
  if (take("null")) return {};
  const Token& token = next();
  if (is_at_number()) return {integer(), token.text};
  if (token.kind != Token::Kind::text) {
    fail_expecting("an integer, a text in single quotes, or NULL");
    return {};
  }
  ++at_;
  return {token.text, token.may_be_name ? token.text : std::string()};
}

std::uint64_t TokenReader::count() {
  if (is_at_number() && !next().text.starts_with('-')) return static_cast<std::uint64_t>(integer());
  fail_expecting("a number from 0");
  return 0;
}

std::int64_t TokenReader::integer() {
  const std::string& digits = tokens_[at_++].text;
  const char* const end = digits.data() + digits.size();
  std::int64_t number = 0;
  const auto [stop, error] = std::from_chars(digits.data(), end, number);
  if (error == std::errc::result_out_of_range)
    fail("integer overflow: " + excerpt(digits) + " does not fit into 64 bits");
  else if (std::ranges::count(digits, '.') == 1)
    fail(excerpt(digits) + " is not an integer, and QUERY has no fractions: use whole numbers " +
         "of a smaller unit, such as cents");
  else if (error != std::errc() || stop != end)
    fail(excerpt(digits) + " is not an integer. A text needs single quotes");
  return number;
}

void TokenReader::fail(std::string sentence) {
  if (!error_) error_ = std::move(sentence);
  at_ = tokens_.size() - 1;
}

void TokenReader::fail_expecting(std::string_view what) {
  const bool is_end = next().kind == Token::Kind::end;
  const auto is_where = [](const Token& each) {
    return each.kind == Token::Kind::word && lower(each.text) == "where";
  };
  const bool is_in_where = std::ranges::any_of(std::span(tokens_).first(at_), is_where);
  const std::string_view advice = advice_on(lower(next().text), is_in_where);
  fail("syntax error " + (is_end ? "at the end" : "near " + excerpt(next().text)) + ": expected " +
       std::string(what) + std::string(advice));
}

}  // namespace patina::sql
