// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/syntax/declarations.hpp>

#include <algorithm>

namespace grader {
namespace {

class DeclarationReader {
 public:
  explicit DeclarationReader(std::string_view text) : lexer_(text) {}

  // Returns the next declaration. At the end of the text, the result has no tokens.
  OuterDeclaration next() {
    OuterDeclaration read;
    const Token first = next_code();
    if (!first) return read;
    add(first, read);
    if (first.kind == TokenKind::directive)
      read_directive(read);
    else if (first.text == "}")
      read.kind = OuterDeclaration::Kind::scope;
    else if (first.text != ";")
      read_rest(read);
    return read;
  }

 private:
  Token next_code() {
    Token token = lexer_.next();
    while (token && !token.is_code()) token = lexer_.next();
    return token;
  }

  static void add(const Token& token, OuterDeclaration& read) {
    read.tokens.push_back(token);
    read.end = token.offset + token.text.size();
  }

  static int depth_change(const Token& token) {
    if (token.text == "(" || token.text == "[" || token.text == "{") return 1;
    return token.text == ")" || token.text == "]" || token.text == "}" ? -1 : 0;
  }

  void read_directive(OuterDeclaration& read) {
    read.kind = OuterDeclaration::Kind::directive;
    for (Token token = lexer_.next(); token && token.kind != TokenKind::newline;
         token = lexer_.next())
      if (token.is_code()) add(token, read);
  }

  void read_rest(OuterDeclaration& read) {
    int depth = depth_change(read.tokens.front());
    bool has_parameters = false;
    bool is_data = is_type_keyword(read.tokens.front().text);
    while (const Token token = next_code()) {
      if (depth == 0 && token.text == "{") {
        if (has_parameters && !is_data) return skip_body(read);
        if (read.has_token("namespace")) {
          read.kind = OuterDeclaration::Kind::scope;
          return add(token, read);
        }
        is_data = true;
      }
      add(token, read);
      if (depth == 0 && token.text == ";") return;
      if (depth == 0 && token.text == "(") has_parameters = true;
      if (depth == 0 && (token.text == "=" || is_type_keyword(token.text))) is_data = true;
      depth += depth_change(token);
    }
  }

  // If the body's closing brace is missing, the declaration keeps the kind `other`.
  void skip_body(OuterDeclaration& read) {
    int depth = 1;
    while (const Token token = next_code()) {
      depth += depth_change(token);
      read.end = token.offset + token.text.size();
      if (depth > 0) continue;
      read.kind = OuterDeclaration::Kind::function;
      return;
    }
  }

  static bool is_type_keyword(std::string_view word) {
    return word == "class" || word == "struct" || word == "union" || word == "enum";
  }

  Lexer lexer_;
};

}  // namespace

bool OuterDeclaration::has_token(std::string_view text) const {
  return std::ranges::find(tokens, text, &Token::text) != tokens.end();
}

std::vector<OuterDeclaration> declarations_of(std::string_view text) {
  std::vector<OuterDeclaration> all;
  DeclarationReader reader(text);
  for (OuterDeclaration read = reader.next(); !read.tokens.empty(); read = reader.next())
    all.push_back(std::move(read));
  return all;
}

}  // namespace grader
