// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A report guides the learner to the cause of a failure. These tests cover its first sentence, the
// commands that it suggests, and the irrelevant steps that it hides.
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/run/records.hpp>
#include <grader/report/drawings/idle_steps.hpp>
#include <grader/report/terminal/text_parts.hpp>

#include <catch2/catch.hpp>

using namespace grader;

namespace {

TestResult failed_check(const std::string& expression, const std::string& expanded) {
  load_catalogue(PATINA_ROOT);
  TestResult test;
  test.id = "3b.16";
  test.verdict = Verdict::wrong;
  test.failure.emplace().expression = expression;
  split_comparison(*test.failure, expanded);
  test.message = say("judge.check", test.failure->expression);
  return test;
}

TestResult failed_walk() {
  TestResult test = failed_check("is_linearizable", "false");
  test.choices = "sim; call 2; seed 1; only; step: 7 9";
  const auto add = [&](const char* kind, const char* actor, const char* other, const char* fate) {
    Moment& moment = test.moments.emplace_back();
    moment.step = static_cast<int>(test.moments.size());
    moment.kind = kind;
    moment.actor = actor;
    moment.other = other;
    moment.fate = fate;
    test.steps.push_back({moment.step, "event " + std::to_string(moment.step), 0});
  };
  add("send", "n1", "n1", "delivered");
  add("send", "n1", "n2", "delivered");
  add("send", "n1", "n3", "under way");
  add("deliver", "n1", "n1", "");
  add("write", "n1", "", "");
  add("write", "n2", "", "");
  add("crash", "n1", "", "");
  add("sync", "n1", "", "");
  return test;
}

}  // namespace

TEST_CASE("leads: the first sentence says what a condition should have been") {
  CHECK(has(plain_story({}, {}, failed_check("commit == 2", "0 == 2")),
            "expected commit to be 2, but it is 0"));
  for (const std::string whole : {"(commit == 2)", "all_of(logs, is == 2)", "is_leader"})
    CHECK(has(plain_story({}, {}, failed_check(whole, "false")),
              "expected this to be true, but it is false: " + whole));
  CHECK(has(plain_story({}, {}, failed_check("!(commit == 2)", "!true")), "it is false: commit"));
  CHECK(has(plain_story({}, {}, failed_check("!(is_leader)", "!true")),
            "expected is_leader to be false, but it is true"));
  CHECK(has(plain_story({}, {}, failed_check("parse()", "")), "This check failed: parse()"));
}

TEST_CASE("leads: show is offered only where it has something to draw") {
  TestResult test = failed_check("commit == 2", "0 == 2");
  test.steps = {{1, "elect", 0}};
  CHECK_FALSE(has(plain_story({}, {}, test), "./grade show"));
  SECTION("objects") { test.life.emplace_back(); }
  SECTION("threads") { test.threads.emplace_back(); }
  SECTION("nodes") { test.moments.emplace_back(); }
  CHECK(has(plain_story({}, {}, test), "./grade show 3b.16"));
}

TEST_CASE("leads: a walk folds what played no part, and its capsule keeps all") {
  TestResult test = failed_walk();
  CHECK(idle_steps(test.moments, test.choices) == std::set{1, 3, 6, 8});
  const std::string story = plain_story({}, {}, test);
  CHECK(has(story, "4 steps that played no part"));
  CHECK(has(story, "event 5"));
  CHECK_FALSE(has(story, "event 6"));
  Capsule capsule = read_capsule(write_capsule(make_capsule(test, {})));
  const std::size_t stored = capsule.events.size();
  drop_idle_steps(capsule);
  CHECK(capsule.events.size() == stored - 4);
}

TEST_CASE("leads: what broke a rule or changed a state is not folded, nor is any other run") {
  TestResult test = failed_walk();
  test.moments[0].is_broken = true;
  test.moments[2].is_new_state = true;
  CHECK(idle_steps(test.moments, test.choices) == std::set{6, 8});
  CHECK(idle_steps(test.moments, "sim; call 1; seed 1; only; network: 7").empty());
}

TEST_CASE("leads: a throw is traced only if it is the first failure, and no stub") {
  const auto stacks_after = [](const std::string& before) {
    const std::string records = R"({"t":"hello"})"
                                "\n" +
                                before + R"({"t":"stack","callers":"1a 2b","thrown":1}
{"t":"fail","kind":"exception"}
)";
    return parse_records(records, "1a.01", "/c").stacks;
  };
  CHECK(stacks_after("") == std::vector<std::string>{"1a 2b"});
  CHECK(stacks_after("{\"t\":\"fail\",\"kind\":\"check\"}\n").empty());
  CHECK(stacks_after("{\"t\":\"todo\"}\n").empty());
}
