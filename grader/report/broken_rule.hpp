// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Which rule a failure has broken. A test has one rule in lab.json, but it may fail because of
// another rule, or for a reason that shows nothing about any rule, such as a crash or a timeout.
//
// Interface:
//   rule_that_broke(test)        the id, or "" if that is not known; the message must be in English
//   is_failed_assertion(message) true iff the message is that of a failed assertion
//   rule_stated_in(assertion)    the rule that the text of a given assertion states, or ""
//   rule_facts(course, rules)    what a report says about the broken rule and the test's rule
//   rule_in_words(course, id)    its sentence, its id and its source
//
// Points do not depend on any of this: they go by the test's own rule (decision 0098).
// Thread rule: pure, but for the catalogue.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/report/result.hpp>

#include <string>
#include <string_view>

namespace grader {

std::string rule_that_broke(const TestResult& test);
bool is_failed_assertion(const std::string& message);
std::string rule_stated_in(std::string_view assertion);

struct RulesOfFailure {
  std::string checked;  // what the test was checking
  std::string broken;   // empty if it is not known
  bool is_assertion = false;
};

// An empty value means that there is no such line.
struct RuleFacts {
  std::string label;
  std::string broken;
  std::string about;  // the test's rule, unless that is the one that broke
};

RuleFacts rule_facts(const Course& course, const RulesOfFailure& rules);
std::string rule_in_words(const Course& course, const std::string& id);

}  // namespace grader
