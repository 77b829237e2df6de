// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests of which rule, which events and which step the report of a failure shows.
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/judge.hpp>
#include <grader/engine/judge/run_before.hpp>
#include <grader/report/drawings/show.hpp>
#include <grader/report/terminal/text_parts.hpp>
#include <grader/report/told.hpp>

#include <catch2/catch.hpp>

#include <csignal>

using namespace grader;

namespace {

const std::string greeting = R"({"t":"hello","nonce":"n"}
{"t":"begin","id":"3a.01","title":"3a.01 One leader a term"}
)";
const std::string green_run = R"({"t":"moment","step":0,"at":0,"kind":"step","words":"elect"}
{"t":"moment","step":7,"at":5,"kind":"note","name":"n1","words":"becomes leader"}
{"t":"simulated","verdict":"PASS","timeline":"5\tn1\trole=leader; term=1\n"}
)";
const std::string late_check = R"({"t":"step","n":1,"text":"count the leaders"}
{"t":"fail","kind":"check","expression":"secret == 2","expanded":"1 == 2","step":1}
)";

TestResult result_of_records(const std::string& records, int signal = 0) {
  load_catalogue(PATINA_ROOT);
  Course course;
  Lab& lab = course.labs.emplace_back();
  lab.tasks.emplace_back().id = "3a";
  Test& test = lab.tests.emplace_back();
  test.task = "3a";
  os::Ended ended;
  ended.was_started = true;
  ended.signal = signal;
  TestResult result;
  const Proof proof{"n", 81};
  judge_evidence({course, test, ended, proof, parse_records(greeting + records, "3a.01", "/c"), ""},
                 result);
  return result;
}

std::string steps_if_hidden(TestResult result) {
  result.visibility = Visibility::hidden;
  RunResult run;
  run.labs.emplace_back().tasks.emplace_back().tests = {result};
  const Failure failure = told(run).labs[0].tasks[0].tests[0].failure.value_or(Failure());
  std::string text;
  for (const Step& step : failure.steps) text += step.text + "; ";
  return text;
}

}  // namespace

TEST_CASE("named rule: a check, an assertion, an exploration and a crash name it") {
  const auto rule = [](const std::string& record, int signal = 0) {
    return result_of_records(record + "\n", signal).broken_rule;
  };
  CHECK(rule(R"({"t":"fail","kind":"check","rule":"a.b"})") == "a.b");
  CHECK(rule(R"({"t":"assert","rule":"a.b"})", SIGABRT) == "a.b");
  CHECK(rule(R"({"t":"explored","verdict":"RACE","rule":"a.b"})") == "a.b");
  CHECK(rule(R"({"t":"step","n":1,"rule":"a.b"})", SIGSEGV) == "a.b");
}

TEST_CASE("A check that fails before the first step is blamed on no later one") {
  const TestResult result = result_of_records(
      R"({"t":"fail","kind":"check","expression":"early == 2","expanded":"1 == 2","step":0}
)" + late_check);
  CHECK(result.failure.value_or(Failure()).expression == "early == 2");
  CHECK(result.failure.value_or(Failure()).failing_step == 0);
  CHECK_FALSE(has(plain_story(RunResult(), Course(), result), "count the leaders"));
}

TEST_CASE("simulated: a check after the runs is told with the run before it") {
  TestResult result = result_of_records(late_check);
  tell_run_before_failure(greeting + green_run + late_check + green_run, "3a.01", "/c", result);
  REQUIRE(result.steps.size() == 4);
  CHECK(has(result.steps[1].text, "n1: becomes leader"));
  CHECK(result.steps[2].text == "count the leaders");
  CHECK(result.steps[3].number == result.failure.value_or(Failure()).failing_step);
  CHECK(result.timeline == std::vector<StateChange>{{5, "n1", "role=leader; term=1"}});
  CHECK(steps_if_hidden(result) == "count the leaders; ");
}

TEST_CASE("hidden: a simulated or explored test tells its own step, and none of its lines") {
  const std::string broken = R"({"t":"simulated","verdict":"WRONG","kind":"rule","step":7}
)";
  CHECK(steps_if_hidden(result_of_records(green_run + broken)) ==
        "elect;  0.005 ms  n1: becomes leader; ");
  const std::string explored = R"({"t":"step","n":1,"text":"lock in every order"}
{"t":"event","step":1,"name":"read","file":"grader/hidden/02/a.cpp","line":3}
{"t":"explored","verdict":"RACE","step":1}
)";
  CHECK(steps_if_hidden(result_of_records(explored)) ==
        "lock in every order; thread 0: read  a line of the hidden test; ");
  const std::string stepless = green_run.substr(green_run.find('\n') + 1) + broken;
  CHECK(steps_if_hidden(result_of_records(R"({"t":"step","n":1,"text":"set up"})"
                                          "\n" +
                                          stepless))
            .starts_with("set up; "));
  CHECK(steps_if_hidden(result_of_records(late_check)) == "count the leaders; ");
}

TEST_CASE("event log: a failing run replaces those before it, and its prints are made harmless") {
  const TestResult result = result_of_records(R"({"t":"logged","kind":"step","words":"green"}
{"t":"simulated","verdict":"PASS","timeline":""}
{"t":"simulated","call":2,"verdict":"WRONG"}
{"t":"logged","call":2,"step":7,"at":5,"kind":"note","name":"n1","words":"leads","broken":1}
{"t":"logged","call":2,"kind":"step","words":"printed: \u001b[31mred"}
{"t":"simulated","call":2,"verdict":"WRONG","timeline":""}
)");
  CHECK(result.event_log == ">>    7.  0.005 ms  n1: leads\n       -- printed: red\n");
}

TEST_CASE("hidden: neither an event log nor a debrief leaves a hidden test") {
  RunResult run;
  TestResult& test = run.labs.emplace_back().tasks.emplace_back().tests.emplace_back();
  test.visibility = Visibility::hidden;
  test.event_log = test.debrief = "secret";
  const TestResult shown = told(run).labs[0].tasks[0].tests[0];
  CHECK(shown.event_log.empty());
  CHECK(shown.debrief.empty());
}

TEST_CASE("simulated: a run without time is shown whole, without times or an overview") {
  std::string records;
  for (int step = 1; step <= 100; ++step)
    records +=
        R"({"t":"moment","kind":"restart","name":"n1","step":)" + std::to_string(step) + "}\n";
  records += R"({"t":"simulated","verdict":"WRONG","kind":"rule","seed":"1","step":100})";
  const TestResult result = result_of_records(records + "\n" + R"({"t":"fail","kind":"rule"})");
  const Capsule capsule = make_capsule(result, {});
  const std::string report = plain_story({}, {}, result);
  CHECK(has(report, "50. n1 restarts"));
  CHECK(has(report, " --all "));
  CHECK(has(show_text(capsule, {}), "50. n1 restarts"));
  CHECK_FALSE(has(show_page(capsule, {}), "0.000 ms"));
  CHECK_FALSE(has(show_page(capsule, {}), "class=\"overview\""));
}
