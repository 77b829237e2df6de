// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/report/terminal/failure_facts.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/report/broken_rule.hpp>
#include <grader/report/tally.hpp>
#include <grader/report/terminal/difference.hpp>
#include <grader/report/terminal/labelled_values.hpp>
#include <grader/report/told.hpp>

#include <fmt/format.h>

namespace grader {
namespace {

// The public test of the same rule, and what this run knows of it.
std::string sibling_of(const Teller& teller, const TestResult& test) {
  const Test* const entry = teller.course.test(test.id);
  if (test.visibility != Visibility::hidden || entry == nullptr) return "";
  const TestResult* const sibling = result_of(teller.run, entry->sibling);
  if (sibling == nullptr) return say("report.sibling-unknown", entry->sibling);
  if (sibling->verdict == Verdict::pass) return say("report.sibling-passes", entry->sibling);
  if (is_red(sibling->verdict))
    return say("report.sibling-fails", entry->sibling, to_string(sibling->verdict));
  return say("report.sibling-unknown", entry->sibling);
}

// With another verdict than WRONG, `broken_rule` is only the rule that the last step was about.
RulesOfFailure rules_of(const TestResult& test) {
  if (test.verdict == Verdict::build || test.verdict == Verdict::refused) return {};
  if (test.verdict == Verdict::wrong)
    return {test.rule, test.broken_rule, test.failure && test.failure->is_assertion};
  return {test.broken_rule.empty() ? test.rule : test.broken_rule, "", false};
}

}  // namespace

std::string place_of(const Failure& failure) {
  if (failure.file.empty()) return "";
  return failure.line == 0 ? failure.file : fmt::format("{}:{}", failure.file, failure.line);
}

const TestResult* result_of(const RunResult& run, const std::string& id) {
  for (const TestResult* test : tests_of(run))
    if (test->id == id) return test;
  return nullptr;
}

std::vector<ScreenPart> failure_facts(const Teller& teller, const TestResult& test) {
  LabelledValues fields;
  std::vector<ScreenPart> parts;
  const auto add = [&](const std::string& label, ScreenPart value) {
    if (value.text.empty()) return;
    fields.add(label, value.text);
    parts.push_back(std::move(value));
  };
  if (test.failure) {
    const Failure& failure = *test.failure;
    add(say("report.check"), {failure.expression, 2, 1});  // the first sentence mostly quotes it
    const auto marked = difference_of(failure.expected, failure.actual);
    if (marked)
      add(say("report.difference"),
          {say("report.difference-value", marked->expected, marked->actual), 1, 4});
    add(say("report.expected"), {failure.expected, marked ? 6 : 1, 2});
    add(say("report.actual"), {failure.actual, marked ? 6 : 1, 2});
    add(say("report.where"), {place_of(failure), 1, 2});
  }
  const RuleFacts rules = rule_facts(teller.course, rules_of(test));
  add(rules.label, {rules.broken, 1, 5});
  add(say("report.rule-of-test"), {rules.about, rules.broken.empty() ? 5 : 7, 6, Keeps::all});
  add(say("report.sibling"), {sibling_of(teller, test), 3, 3, Keeps::all});
  constexpr int tall_rows = 22;  // on a lower screen it would take the place of the state
  add(say("report.misconception"),
      {test.misconception, teller.options.rows >= tall_rows ? 2 : 4, 6, Keeps::all});
  const std::vector<std::string> entries = fields.entries(teller.paint, teller.columns);
  for (std::size_t i = 0; i < parts.size(); ++i) parts[i].text = entries[i];
  return parts;
}

}  // namespace grader
