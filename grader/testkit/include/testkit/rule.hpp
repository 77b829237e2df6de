// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Names the rule that checks are about, in a test that can fail for more than one reason. If such a
// check fails, the report names this rule as the broken one, before the rule of the test.
//
// Interface:
//   step_about("raft.waits", "let the timer fire")   a step whose checks are about this rule
//   const RuleScope scope("raft.waits");             all checks up to the end of the block are
//                                                    about this rule
//
// A step's rule applies until the next call of step(), even if a helper function makes that call.
// If both a step and a scope name a rule, the rule that was named last applies. The named rule
// applies to CHECK, REQUIRE, check() and broke_rule(), also in a simulated or explored run, unless
// the call names a rule itself. It also applies to a failed assertion. A crash or a timeout is
// reported with the rule of the current step. Write a rule as its id from lab.json, in a string
// literal, so that course-check can verify it.
//
// Thread rule: one thread names the rules; they apply to the checks of all threads.
#pragma once

#include <source_location>
#include <string_view>

namespace testkit {

void step_about(const char* rule, std::string_view text,
                std::source_location where = std::source_location::current());

namespace detail {

// The rules that the current RuleScope and the current step name. An empty string means none.
struct NamedRules {
  const char* of_scope = "";
  const char* of_step = "";
};

// Code that runs a test body many times must restore the named rules before each run.
NamedRules named_rules();
void restore_named_rules(NamedRules rules);

// The rule that a check would name now. Empty means the test's own rule.
std::string_view current_rule();

// Returns and clears the rule of the first check that has failed while a Watcher (check.hpp), such
// as the explorer's, was set. Returns null if no such check has failed since the last call.
const char* take_watched_rule();

}  // namespace detail

class [[nodiscard]] RuleScope {
 public:
  explicit RuleScope(const char* rule);
  ~RuleScope();
  RuleScope(const RuleScope&) = delete;
  RuleScope& operator=(const RuleScope&) = delete;

 private:
  detail::NamedRules before_;
  unsigned steps_before_;
};

}  // namespace testkit
