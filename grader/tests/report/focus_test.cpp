// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Which failure a report shows, and which parts of the report remain on a small screen.
#include <grader/course/text.hpp>
#include <grader/report/terminal/focus.hpp>
#include <grader/report/terminal/screen.hpp>

#include <catch2/catch.hpp>

#include <string>

using namespace grader;

TEST_CASE("focus: the shortest public failure is shown, whatever its number") {
  RunResult run;
  auto& results = run.labs.emplace_back().tasks.emplace_back().tests;
  for (const char* events : {"3733", "90", "90", "5"}) {
    results.emplace_back().verdict = Verdict::wrong;
    results.back().options["events"] = events;
  }
  results[3].visibility = Visibility::hidden;
  CHECK(most_direct_failure(run) == &results[1]);
  results[2].options.clear();
  CHECK(most_direct_failure(run) == &results[2]);
}

TEST_CASE("focus: a failed cost test is shown in place of its task's TIMEOUT") {
  RunResult run;
  auto& results = run.labs.emplace_back().tasks.emplace_back().tests;
  results.resize(2);
  TestResult& slow = results[0];
  TestResult& cost = results[1];
  slow.verdict = Verdict::timeout;
  cost.verdict = Verdict::wrong;
  cost.rule = GENERATE("own.cost", "raft.cost", "mvcc.read-work", "mvcc.request-work");
  CHECK(most_direct_failure(run) == &cost);
  SECTION("the rule that broke counts, and not the test's own") {
    results.push_back(TestResult(cost));
    results[1].broken_rule = "chan.in-order";
    CHECK(most_direct_failure(run) == &results[2]);
    std::swap(results[1].rule, results[1].broken_rule);
    CHECK(most_direct_failure(run) == &results[1]);
  }
  SECTION("the first failure stays") {
    SECTION("if it is no TIMEOUT") { slow.verdict = Verdict::wrong; }
    SECTION("if the cost test is hidden") { cost.visibility = Visibility::hidden; }
    SECTION("if the cost test times out too") { cost.verdict = Verdict::timeout; }
    SECTION("if the cost test is another task's") { cost.task = "2d"; }
    CHECK(most_direct_failure(run) == &slow);
  }
}

TEST_CASE("focus: the shortest failure with a cause is shown in place of a TIMEOUT") {
  RunResult run;
  auto& results = run.labs.emplace_back().tasks.emplace_back().tests;
  results.resize(4);
  results[0].verdict = Verdict::timeout;
  results[1].verdict = Verdict::not_implemented;
  results[2].verdict = Verdict::wrong;
  results[2].options["events"] = "900";
  results[3].verdict = GENERATE(Verdict::wrong, Verdict::crash, Verdict::deadlock);
  results[3].options["events"] = "40";
  CHECK(most_direct_failure(run) == &results[3]);
}

TEST_CASE("focus: a screen of any height keeps the title and the failing step") {
  std::string steps = "\n  Steps\n";
  for (int i = 0; i < 60; ++i) steps += i == 30 ? "  >> this  <- failed here\n" : "     another\n";
  const std::string title = std::string(100, 't') + "\n";  // takes two rows
  for (std::size_t rows = 4; rows < 70; ++rows) {
    const std::string screen =
        fit_screen({{title, 0, 2}, {steps, 1, 2, Keeps::last_entries}}, rows, 80);
    CHECK(lines_of(screen).size() + 1 <= rows);
    CHECK(screen.starts_with(title));
    CHECK(screen.ends_with("failed here\n"));
  }
}
