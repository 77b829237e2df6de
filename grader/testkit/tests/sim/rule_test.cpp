// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests which rule a failure names, both outside and inside a simulated run.
#include <testkit/rule.hpp>
#include <testkit/sim/run.hpp>

#include "counting.hpp"

using namespace counting;

namespace {

std::string rule_named_by(const std::string& type, const std::function<void()>& body) {
  return records_of("PATINA1 n 80 x 7\n", body).field(type, "rule");
}

}  // namespace

TEST_CASE("rule: a step's rule holds until the next step") {
  const auto first = [] { testkit::step_about("toy.once", "count"); };
  CHECK(rule_named_by("step", first) == "toy.once");
  CHECK(rule_named_by("fail", [&] {
          first();
          testkit::check(false, "it counts");
        }) == "toy.once");
  CHECK(rule_named_by("fail", [&] {
          first();
          testkit::step("count on");
          testkit::check(false, "it counts");
        }).empty());
}

TEST_CASE("rule: a scope's rule outlasts steps, and the rule that was named last counts") {
  using testkit::detail::current_rule;
  const Caught caught = records_of("PATINA1 n 80 x 7\n", [] {
    std::string named;
    const auto note = [&] { named += std::string(current_rule()) + ";"; };
    testkit::step_about("a", "");
    {
      const testkit::RuleScope scope("b");
      note();
    }
    note();
    {
      const testkit::RuleScope scope("c");
      testkit::step_about("d", "");
      note();
      testkit::step("");
      note();
    }
    note();
    testkit::step(named);
  });
  CHECK(caught.field("step", "text") == "b;a;d;c;;");
}

TEST_CASE("rule: a check that names a rule overrides the scope, also in a simulated run") {
  const auto check = [] {
    const testkit::RuleScope scope("toy.few");
    testkit::check(false, "toy.once", "it counts once");
  };
  CHECK(rule_named_by("fail", check) == "toy.once");
  CHECK(rule_named_by("simulated", [&] { simulate([&](Run&) { check(); }); }) == "toy.once");
}

TEST_CASE("rule: a simulated run names its step's rule, and leaves it to no later run") {
  CHECK(rule_named_by("simulated", [] {
          simulate([](Run&) {
            testkit::step_about("toy.once", "count");
            testkit::check(false, "it counts");
          });
        }) == "toy.once");
  CHECK(rule_named_by("simulated", [] {
          const testkit::RuleScope scope("toy.few");
          simulate(seeds(2), [](Run& run) {
            testkit::check(run.seed() == 7, "only the first run passes");
            testkit::step_about("toy.once", "count");
          });
        }) == "toy.few");
}
