// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/syntax/lexemes.hpp>
#include <grader/engine/handout/outline.hpp>

#include <algorithm>
#include <set>

namespace grader {
namespace {

// The name that these tokens declare. A function's name is preferred, then that of a type or a
// namespace, and then that of a variable.
std::string declared_name(const std::vector<std::string>& tokens) {
  static const std::set<std::string> keywords = {"requires", "explicit", "decltype",
                                                 "alignas",  "noexcept", "sizeof"};
  std::string type;
  std::string variable;
  int angles = 0;
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    const std::string& token = tokens[i];
    const std::string next = i + 1 < tokens.size() ? tokens[i + 1] : "";
    if (token == "operator") return token + next;
    angles += static_cast<int>(token == "<") - static_cast<int>(token == ">");
    if (angles > 0) continue;
    if (token == "=") break;
    if (token == "class" || token == "struct" || token == "namespace") type = "type " + next;
    if (!is_identifier_byte(token[0]) || keywords.contains(token)) continue;
    if (next == "(") return (i > 0 && tokens[i - 1] == "~" ? "~" : "") + token + "()";
    variable = token;
  }
  if (!type.empty()) return type;
  if (!variable.empty() || tokens.empty()) return variable;
  return tokens.front().substr(0, tokens.front().find('('));  // a macro, without its parameters
}

class Outliner {
 public:
  Outline read(const std::string& text) {
    for (const Lexeme& lexeme : lexemes_of(text)) {
      if (lexeme.text.starts_with("//"))
        take_comment(lexeme);
      else
        take_token(lexeme);
    }
    if (head_.empty()) begin({});  // a dummy declaration owns the comments at the end of the file
    return std::move(outline_);
  }

 private:
  void take_comment(const Lexeme& lexeme) {
    const bool is_inside = !head_.empty() || (!lexeme.begins_line && !outline_.tokens.empty());
    std::vector<SourceComment>& list = is_inside ? outline_.comments : above_;
    if (lexeme.begins_line && !list.empty() && !list.back().is_trailing &&
        !list.back().lines.empty() && list.back().line + list.back().lines.size() == lexeme.line)
      return list.back().lines.push_back(lexeme.text);
    SourceComment comment{0, 0, lexeme.line, lexeme.column, !lexeme.begins_line, {lexeme.text}};
    if (is_inside) {
      comment.declaration = outline_.declarations.size() - 1;
      comment.slot = ++inside_;
    }
    list.push_back(std::move(comment));
  }

  void take_token(const Lexeme& lexeme) {
    const std::string& token = lexeme.text;
    // A `}` also ends the current declaration, because an enum's last value has no `;` after it.
    if (token == "}" && depth_ == 0 && !head_.empty()) end(token);
    if (head_.empty()) begin(lexeme);
    const bool is_stub_text =
        token[0] == '"' && std::find(head_.begin(), head_.end(), "not_implemented") != head_.end();
    if (!is_stub_text) outline_.tokens.push_back(token);
    head_.push_back(token);
    depth_ = std::max(0, depth_ + static_cast<int>(token == "(") - static_cast<int>(token == ")"));
    const bool is_label = token == ":" && head_.size() == 2;
    const bool is_directive = token[0] == '#' && head_.size() == 1;
    if (depth_ == 0 && (token == ";" || token == "{" || token == "}" || is_label || is_directive))
      end(token);
  }

  void begin(const Lexeme& first) {
    const bool has_comment =
        !above_.empty() && above_.back().line + above_.back().lines.size() == first.line;
    if (!has_comment && first.begins_line)
      above_.push_back({0, 0, first.line, first.column, false, {}});
    int slot = static_cast<int>(has_comment || first.begins_line) - static_cast<int>(above_.size());
    for (SourceComment& comment : above_) {
      comment.declaration = outline_.declarations.size();
      comment.slot = slot++;
      outline_.comments.push_back(std::move(comment));
    }
    above_.clear();
    inside_ = 0;
    outline_.declarations.emplace_back();
  }

  void end(const std::string& token) {
    const std::string scope = scopes_.empty() ? "" : scopes_.back();
    Declaration& declaration = outline_.declarations.back();
    declaration.name = scope + declared_name(head_);
    declaration.head = scope;
    for (const std::string& word : head_) {
      if (word == ":" || word == "{") break;
      declaration.head += " " + word;
    }
    if (token == "{") scopes_.push_back(declaration.name + "/");
    if (head_.front() == "}" && !scopes_.empty()) scopes_.pop_back();
    head_.clear();
  }

  Outline outline_;
  std::vector<std::string> head_;     // the tokens of the declaration that is being read
  std::vector<SourceComment> above_;  // comments whose declaration has not been read yet
  std::vector<std::string> scopes_;
  int depth_ = 0;   // of parentheses
  int inside_ = 0;  // counts the comments inside and after the last declaration
};

}  // namespace

Outline outline_of(const std::string& text) { return Outliner().read(text); }

std::optional<std::size_t> counterpart(const Outline& from, std::size_t declaration,
                                       const Outline& in) {
  for (const auto key : {&Declaration::head, &Declaration::name}) {
    const auto alike_in = [&](const Outline& outline) {
      std::vector<std::size_t> alike;
      for (std::size_t i = 0; i < outline.declarations.size(); ++i)
        if (outline.declarations[i].*key == from.declarations[declaration].*key) alike.push_back(i);
      return alike;
    };
    const std::vector<std::size_t> here = alike_in(from);
    const std::vector<std::size_t> there = alike_in(in);
    for (std::size_t i = 0; i < here.size() && here.size() == there.size(); ++i)
      if (here[i] == declaration) return there[i];
  }
  return std::nullopt;
}

}  // namespace grader
