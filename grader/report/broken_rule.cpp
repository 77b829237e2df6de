// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/report/broken_rule.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/course/translation.hpp>

#include <utility>

namespace grader {
namespace {

using WordsAndRule = std::pair<std::string_view, const char*>;

// The words come from labs/03-raft/include/patina/raft/invariants.hpp.
constexpr WordsAndRule rules_of_assertions[] = {
    {"a vote is given once in a term", "raft.one-vote"},
    {"a leader only appends to its log", "raft.leader-append-only"},
    {"current_term never falls", "raft.monotonic"},
    {"commit_index never falls", "raft.monotonic"},
    {"uncommitted_bytes", "raft.uncommitted"},
    {"a window holds no more messages than its limit", "raft.window"},
};

// Every test watches its tracked objects, whatever rule it checks. The words come from
// testkit/life.cpp. The use of an object that does not live may have broken any of several rules.
constexpr WordsAndRule rules_of_lives[] = {
    {": still lives when its test has ended", "own.destroy-once"},
    {": still lives at the end", "own.destroy-once"},
    {": was destroyed twice", "own.destroy-once"},
    {": was destroyed", ""},
    {" when it did not live", ""},
    {" that does not live", ""},
};

bool begins_as(const std::string& message, const char* id) {
  const InEnglish stored;
  return message.starts_with(say(id, ""));
}

}  // namespace

bool is_failed_assertion(const std::string& message) {
  return begins_as(message, "judge.assertion");
}

std::string rule_stated_in(std::string_view assertion) {
  for (const auto& [words, rule] : rules_of_assertions)
    if (has(assertion, words)) return rule;
  return "";
}

std::string rule_that_broke(const TestResult& test) {
  if (test.verdict != Verdict::wrong || !test.failure) return "";
  if (test.failure->is_assertion || is_failed_assertion(test.message))
    return rule_stated_in(test.message);
  if (begins_as(test.message, "judge.exception")) return "";
  for (const auto& [words, rule] : rules_of_lives)
    if (test.failure->expression.empty() && test.message.ends_with(words)) return rule;
  return test.broken_rule.empty() ? test.rule : test.broken_rule;
}

std::string rule_in_words(const Course& course, const std::string& id) {
  const Rule* const rule = course.rule(id);
  if (rule == nullptr) return id;
  return say("report.rule-value", translated(rule->sentence), rule->id, rule->source);
}

RuleFacts rule_facts(const Course& course, const RulesOfFailure& rules) {
  const bool is_own = rules.broken == rules.checked;
  RuleFacts facts{say(is_own ? "report.rule" : "report.broken-rule"),
                  rule_in_words(course, rules.broken), ""};
  if (is_own || rules.checked.empty()) return facts;
  const bool is_cause_named = !rules.broken.empty() || rules.is_assertion;
  facts.about = is_cause_named ? say("report.other-cause", rules.checked)
                               : say("report.open-cause", rule_in_words(course, rules.checked));
  return facts;
}

}  // namespace grader
