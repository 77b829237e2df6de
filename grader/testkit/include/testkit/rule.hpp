// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Names the rule that checks are about, in a test that can fail for more than one reason. If such a
// check fails, the report names this rule as the broken one, before the rule of the test.
//
// Interface:
//   step_about("raft.waits", "let the timer fire")   a step, whose checks are about this rule
//   const RuleScope scope("raft.waits");             the checks up to the end of the block are
//
// A step's rule ends with the next step(), also with one that a helper takes. Of a step's rule and
// a scope's, the one that was named last counts. Both apply to CHECK, REQUIRE, check() and
// broke_rule(), also in a simulated or explored run, unless the call names a rule itself. A failed
// assertion names them too, and a crash or a timeout names the rule of its step. A rule is the id
// in a lab.json, as a string literal: course-check looks it up.
//
// Thread rule: one thread names the rules; they apply to the checks of all threads.
#pragma once

#include <source_location>
#include <string_view>

namespace testkit {

void step_about(const char* rule, std::string_view text,
                std::source_location where = std::source_location::current());

namespace detail {

// Empty where no rule is named.
struct NamedRules {
  const char* of_scope = "";
  const char* of_step = "";
};

// Whoever runs a body many times restores these before each run.
NamedRules named_rules();
void restore_named_rules(NamedRules rules);

std::string_view current_rule();  // that a check would name now; empty: the test's own

// The rule of the first check that failed under a Watcher since the last call; null if none did.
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
