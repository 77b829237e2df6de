// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/handout/outline.hpp>

#include <algorithm>
#include <cctype>
#include <set>

namespace grader {
namespace {

struct Lexeme {
  std::string text;
  std::size_t line = 0;
  std::size_t column = 0;
  bool begins_line = false;
};

bool is_identifier_byte(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_';
}

bool is_blank_byte(char c) { return std::isspace(static_cast<unsigned char>(c)) != 0; }

std::size_t end_behind(const std::string& text, std::size_t from, const std::string& closing) {
  const std::size_t found = text.find(closing, from);
  return found == std::string::npos ? text.size() : found + closing.size();
}

// At `closing` or at the end of the line, whichever comes first and follows no backslash.
std::size_t end_on_line(const std::string& text, std::size_t at, std::string_view closing) {
  while (at < text.size() && text[at] != '\n' && text.compare(at, closing.size(), closing) != 0)
    at += text[at] == '\\' ? 2U : 1U;
  return std::min(at, text.size());
}

std::size_t end_of_lexeme(const std::string& text, std::size_t at) {
  const std::string_view rest = std::string_view(text).substr(at);
  if (rest.starts_with("//")) return std::min(text.find('\n', at), text.size());
  if (rest.starts_with("/*")) return end_behind(text, at + 2, "*/");
  if (rest.starts_with("::")) return at + 2;
  if (rest[0] == '#') return end_on_line(text, at, "//");
  if (rest.starts_with("R\"")) {
    const std::string delimiter(rest.substr(2, rest.find('(') - 2));
    return end_behind(text, at, ")" + delimiter + "\"");
  }
  if (rest[0] == '"' || rest[0] == '\'') {
    const std::size_t end = end_on_line(text, at + 1, rest.substr(0, 1));
    return end < text.size() && text[end] == rest[0] ? end + 1 : end;
  }
  const bool is_number = std::isdigit(static_cast<unsigned char>(rest[0])) != 0;
  std::size_t end = at;
  while (end < text.size() && (is_identifier_byte(text[end]) || (is_number && text[end] == '\'')))
    ++end;
  return std::max(end, at + 1);
}

std::vector<Lexeme> lexemes_of(const std::string& text) {
  std::vector<Lexeme> lexemes;
  std::size_t line = 0;
  std::size_t line_begin = 0;
  bool begins_line = true;
  for (std::size_t at = 0; at < text.size();) {
    const bool is_blank = is_blank_byte(text[at]);
    const std::size_t end = is_blank ? at + 1 : end_of_lexeme(text, at);
    std::string word = text.substr(at, end - at);
    if (word[0] == '#') std::erase_if(word, is_blank_byte);
    if (!is_blank && !word.starts_with("/*"))
      lexemes.push_back({word, line, at - line_begin, begins_line});
    begins_line = is_blank && (begins_line || text[at] == '\n');
    for (; at < end; ++at) {
      if (text[at] != '\n') continue;
      ++line;
      line_begin = at + 1;
    }
  }
  return lexemes;
}

// A function's name, otherwise that of a type or a namespace, otherwise that of a variable.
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
    if (head_.empty()) begin({});  // for the comments at the end of the file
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
    if (token == "}" && depth_ == 0 && !head_.empty()) end(token);  // an enum's last name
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
  std::vector<std::string> head_;     // of the declaration that is being read
  std::vector<SourceComment> above_;  // comments that wait for their declaration
  std::vector<std::string> scopes_;
  int depth_ = 0;   // of parentheses
  int inside_ = 0;  // comments in and behind the last declaration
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
