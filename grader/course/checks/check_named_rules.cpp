// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A test's code can name the rule that it checks (testkit/rule.hpp, check.hpp). This file checks
// that every such rule is declared in a lab.json.
#include <grader/course/catalogue.hpp>
#include <grader/course/checks/check.hpp>
#include <grader/course/sources.hpp>
#include <grader/course/syntax/lexer.hpp>
#include <grader/course/text.hpp>

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <string_view>

namespace grader {
namespace {

struct RuleCall {
  std::string_view name;
  std::size_t arguments_min;  // a call with fewer arguments names no rule
  std::size_t index;          // the position of the rule among the arguments
};
constexpr std::array<RuleCall, 3> rule_calls = {
    {{"step_about", 2, 0}, {"RuleScope", 1, 0}, {"check", 3, 1}}};

using TokenSpan = std::span<const Token>;

// Returns the arguments of a call. The first token of `code` is the call's opening bracket.
std::vector<TokenSpan> arguments_at(TokenSpan code) {
  std::vector<TokenSpan> arguments;
  int depth = 0;
  for (std::size_t i = 0, begin = 1; i < code.size(); ++i) {
    const char c = code[i].text[0];
    if (c == '(' || c == '{' || c == '[') ++depth;
    if (c == ')' || c == '}' || c == ']') --depth;
    if (depth != (c == ',' ? 1 : 0)) continue;
    arguments.push_back(code.subspan(begin, i - begin));
    begin = i + 1;
    if (depth == 0) break;
  }
  return arguments;
}

// If `code` begins with a call of `call.name` whose rule argument is a string literal, returns the
// rule's id.
std::optional<std::string> rule_named_at(TokenSpan code, const RuleCall& call) {
  if (code.size() < 3 || code[0].text != call.name) return std::nullopt;
  const bool has_variable = call.name == "RuleScope" && code[1].kind == TokenKind::word;
  code = code.subspan(has_variable ? 2 : 1);
  if (code[0].text != "(" && code[0].text != "{") return std::nullopt;
  const std::vector<TokenSpan> arguments = arguments_at(code);
  if (arguments.size() < call.arguments_min || arguments[call.index].size() != 1)
    return std::nullopt;
  const std::string_view rule = arguments[call.index][0].text;
  if (!rule.starts_with('"')) return std::nullopt;
  // One overload of check() takes a message, not a rule, as its second argument, and a
  // source_location as its third. A message is recognised by its spaces.
  const bool is_sentence = call.name == "check" && has(rule, " ");
  if (is_sentence || rule.size() == 2) return std::nullopt;
  return std::string(rule.substr(1, rule.size() - 2));
}

void check_rules_of_file(const Course& course, const std::string& path, CheckReport& report) {
  const std::string text = read_text(course.root / path);
  std::vector<Token> code;
  Lexer lexer(text);
  while (const Token token = lexer.next())
    if (token.is_code()) code.push_back(token);
  for (TokenSpan rest = code; !rest.empty(); rest = rest.subspan(1)) {
    for (const RuleCall& call : rule_calls) {
      const auto rule = rule_named_at(rest, call);
      if (!rule || course.rule(*rule) != nullptr) continue;
      const auto line = std::count(text.data(), rest[0].text.data(), '\n') + 1;
      report.add(path + ":" + std::to_string(line), say("check.rule-unknown", *rule));
    }
  }
}

}  // namespace

void check_named_rules(const Course& course, CheckReport& report) {
  std::vector<std::string> folders = {"grader/hidden", "grader/testkit"};
  for (const Lab& lab : course.labs) folders.push_back("labs/" + lab.folder + "/tests");
  for (const std::string& folder : folders) {
    for (const auto& file : files_under(course.root / folder)) {
      const std::string path = file.lexically_relative(course.root).generic_string();
      const bool tests_testkit = folder == "grader/testkit" && has(path, "/tests/");
      if (is_source(file) && !tests_testkit) check_rules_of_file(course, path, report);
    }
  }
}

}  // namespace grader
