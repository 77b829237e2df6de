// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/encoding.hpp>
#include <grader/course/syntax/declarations.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/name_clashes.hpp>
#include <grader/engine/build/short_cuts.hpp>

#include <algorithm>
#include <filesystem>

namespace grader {
namespace {

std::string line_breaks_of(std::string_view text) {
  std::string breaks(static_cast<std::size_t>(std::ranges::count(text, '\n')), '\n');
  return breaks;
}

// Joins the declaration's tokens into one line, with a space wherever the source has a gap between
// two tokens.
std::string on_one_line(const OuterDeclaration& declaration) {
  std::string line;
  std::size_t end = declaration.begin();
  for (const Token& token : declaration.tokens) {
    if (token.offset != end) line += ' ';
    line += token.text;
    end = token.offset + token.text.size();
  }
  return line;
}

bool has_any_token(const OuterDeclaration& declaration, const std::string& words) {
  return std::ranges::any_of(listed_words(words),
                             [&](const std::string& word) { return declaration.has_token(word); });
}

// Is the name qualified, as in `Box::get`? Such a member is already declared in its class.
bool has_qualified_name(const OuterDeclaration& function) {
  const auto parameters = std::ranges::find(function.tokens, "(", &Token::text);
  return parameters - function.tokens.begin() >= 2 && (parameters - 2)->text == "::";
}

// The text that represents `declaration` in the generated header, or nullopt if it cannot be split.
std::optional<std::string> declared(const OuterDeclaration& declaration) {
  const std::string line = on_one_line(declaration);
  switch (declaration.kind) {
    case OuterDeclaration::Kind::directive:
      if (!line.starts_with("#include <") && line != "#pragma once") return std::nullopt;
      return line + "\n";
    case OuterDeclaration::Kind::scope:
      return line + "\n";
    case OuterDeclaration::Kind::function:
      if (!declaration.has_token("inline") ||
          has_any_token(declaration, "template auto constexpr consteval static"))
        return std::nullopt;
      return has_qualified_name(declaration) ? "" : line + ";\n";
    case OuterDeclaration::Kind::other:
      if (line.starts_with("PATINA_TODO(")) return "";
      if (!line.ends_with(';') || (declaration.has_token("(") && declaration.has_token("{")))
        return std::nullopt;
      return line + "\n";
  }
  return std::nullopt;
}

}  // namespace

std::string with_only_tests(const std::string& text, const std::vector<std::string>& ids) {
  std::string rest;
  std::size_t copied = 0;
  for (const OuterDeclaration& function : declarations_of(text)) {
    if (function.kind != OuterDeclaration::Kind::function) continue;
    rest.append(text, copied, function.begin() - copied);
    copied = function.begin();
    const std::string head = on_one_line(function);
    const auto is_it = [&](const std::string& id) { return has(head, "[" + id + "]"); };
    if (!head.starts_with("TEST_CASE(")) {
      // Mark helper functions as inline. Without optimisation, GCC generates code even for a
      // function that nothing calls, unless it is inline.
      if (!head.starts_with('[') && !has_any_token(function, "inline template")) rest += "inline ";
    } else if (std::ranges::none_of(ids, is_it)) {
      rest += line_breaks_of(std::string_view(text).substr(copied, function.end - copied));
      copied = function.end;
    }
  }
  return rest.append(text, copied);
}

std::optional<SplitHeader> split_header(std::string text, const std::string& path) {
  text = std::string(without_utf8_mark(text));
  const std::string guard = "PATINA_DEFINES_" + std::filesystem::path(path).stem().string();
  std::string directives;
  std::string declarations;
  std::string definitions = "#define " + guard + "\n" + line_directive(1, path);
  std::size_t copied = 0;
  bool has_function = false;
  for (const OuterDeclaration& declaration : declarations_of(text)) {
    const std::optional<std::string> line = declared(declaration);
    if (!line) return std::nullopt;
    (declaration.kind == OuterDeclaration::Kind::directive ? directives : declarations) += *line;
    definitions.append(text, copied, declaration.begin() - copied);
    copied = *line == "#pragma once\n" ? declaration.end : declaration.begin();
    if (declaration.kind != OuterDeclaration::Kind::function) continue;
    definitions += "[[gnu::used]] ";
    has_function = true;
  }
  if (!has_function) return std::nullopt;
  return SplitHeader{directives + "#ifndef " + guard + "\n" + declarations + "#endif\n",
                     definitions.append(text, copied) + "\n"};
}

}  // namespace grader
