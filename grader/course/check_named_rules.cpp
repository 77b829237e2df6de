// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The rules that tests name in their code (testkit/rule.hpp, check.hpp) are those of a lab.json.
#include <grader/course/catalogue.hpp>
#include <grader/course/check.hpp>
#include <grader/course/sources.hpp>
#include <grader/course/text.hpp>

#include <algorithm>
#include <array>
#include <cctype>
#include <optional>
#include <string_view>

namespace grader {
namespace {

struct RuleCall {
  std::string_view name;
  std::size_t arguments_min;  // with fewer it names no rule
  std::size_t index;          // of the rule among them
};
constexpr std::array<RuleCall, 3> rule_calls = {
    {{"step_about", 2, 0}, {"RuleScope", 1, 0}, {"check", 3, 1}}};

bool is_in_identifier(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_';
}

// One past the string or character literal that begins at `at`.
std::size_t end_of_literal(std::string_view text, std::size_t at) {
  const char quote = text[at];
  for (++at; at < text.size() && text[at] != quote; ++at)
    if (text[at] == '\\') ++at;
  return at + 1;
}

// Of the call whose bracket is at `open`, without the blanks before each.
std::vector<std::string_view> arguments_at(std::string_view text, std::size_t open) {
  std::vector<std::string_view> arguments;
  int depth = 0;
  for (std::size_t i = open, begin = open + 1; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '"' || (c == '\'' && !is_in_identifier(text[i - 1]))) i = end_of_literal(text, i) - 1;
    if (c == '(' || c == '{' || c == '[') ++depth;
    if (c == ')' || c == '}' || c == ']') --depth;
    if (depth != (c == ',' ? 1 : 0)) continue;
    begin = text.find_first_not_of(" \n", begin);
    arguments.push_back(text.substr(begin, i - begin));
    begin = i + 1;
    if (depth == 0) break;
  }
  return arguments;
}

// The rule that the call at `at` names by a literal.
std::optional<std::string> rule_named_at(std::string_view text, std::size_t at,
                                         const RuleCall& call) {
  if (at > 0 && is_in_identifier(text[at - 1])) return std::nullopt;
  const std::size_t line = text.rfind('\n', at) + 1;
  if (has(text.substr(line, at - line), "//")) return std::nullopt;
  std::size_t open = at + call.name.size();
  if (call.name == "RuleScope")  // past the variable's name
    while (open < text.size() && (text[open] == ' ' || is_in_identifier(text[open]))) ++open;
  if (open >= text.size() || (text[open] != '(' && text[open] != '{')) return std::nullopt;
  const std::vector<std::string_view> arguments = arguments_at(text, open);
  if (arguments.size() < call.arguments_min) return std::nullopt;
  const std::string_view rule = arguments[call.index];
  if (!rule.starts_with('"') || end_of_literal(rule, 0) != rule.size()) return std::nullopt;
  const bool is_sentence = call.name == "check" && has(rule, " ");  // before a source_location
  if (is_sentence || rule.size() == 2) return std::nullopt;
  return std::string(rule.substr(1, rule.size() - 2));
}

void check_rules_of_file(const Course& course, const std::string& path, CheckReport& report) {
  const std::string text = read_text(course.root / path);
  for (const RuleCall& call : rule_calls) {
    for (std::size_t at = 0; (at = text.find(call.name, at)) != std::string::npos; ++at) {
      const auto rule = rule_named_at(text, at, call);
      if (!rule || course.rule(*rule) != nullptr) continue;
      const auto line = std::count(text.begin(), text.begin() + static_cast<long>(at), '\n') + 1;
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
      if (is_source(file) && !path.starts_with("grader/testkit/tests/"))
        check_rules_of_file(course, path, report);
    }
  }
}

}  // namespace grader
