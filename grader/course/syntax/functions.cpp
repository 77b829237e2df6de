// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/syntax/functions.hpp>

#include <grader/course/syntax/declarations.hpp>

#include <algorithm>

namespace grader {
namespace {

// A parameter's name is the last word before a comma or the closing parenthesis. In a parameter
// without a name, as in f(int) or f(std::string), that word is the type instead.
bool is_parameter_name(const Token& before, const Token& token, const Token& after) {
  const bool is_last = after.text == "," || after.text == ")";
  const bool is_type = before.text == "(" || before.text == "," || before.text == "::";
  return token.kind == TokenKind::word && is_last && !is_type;
}

}  // namespace

std::vector<DefinedFunction> functions_defined_in(std::string_view text) {
  std::vector<DefinedFunction> functions;
  for (const OuterDeclaration& declaration : declarations_of(text)) {
    if (declaration.kind != OuterDeclaration::Kind::function) continue;
    const std::vector<Token>& tokens = declaration.tokens;
    const auto open = std::ranges::find(tokens, "(", &Token::text);
    if (open == tokens.end() || open - tokens.begin() < 2) continue;
    const bool is_member = open[-2].text == "::";
    if (is_member || open[-1].kind != TokenKind::word) continue;
    DefinedFunction function{std::string(open[-1].text), ""};
    for (auto token = open + 1; token + 1 < tokens.end() && token->text != ")"; ++token)
      if (!is_parameter_name(token[-1], *token, token[1])) function.parameter_types += token->text;
    functions.push_back(std::move(function));
  }
  return functions;
}

}  // namespace grader
