// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// If the learner's code has a construct that their compiler is known to miscompile, the report of a
// failure names that line first.
#include <grader/course/syntax/awaits.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/miscompiles.hpp>
#include <grader/report/formats/report.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>

namespace grader::miscompiles_test {
namespace {

// Lists the miscompiled constructs in a coroutine with this body. For example, "b2t3" means a
// co_await inside braces at line 2, and a temporary in an awaited call at line 3.
std::string traps_in(const std::string& body) {
  std::string words;
  for (const AwaitTrap& trap : await_traps("Task<> work() {\n" + body + "\n}\n"))
    words += (trap.kind == AwaitTrap::Kind::in_braces ? "b" : "t") + std::to_string(trap.line);
  return words;
}

std::string report_with(const std::string& compiler, const std::string& version, Verdict verdict) {
  const CourseFixture fixture;
  fixture.folder.write("labs/01-ownership/src/box.hpp", "\nBeat beat{key, co_await ttl()};\n");
  fixture.folder.write("build/plain/CMakeFiles/3.25.1/CMakeCXXCompiler.cmake",
                       "set(CMAKE_CXX_COMPILER_ID \"" + compiler +
                           "\")\nset(CMAKE_CXX_COMPILER_VERSION \"" + version + "\")\n");
  const Course course = fixture.load();
  RunResult run;
  run.labs.emplace_back().id = "01";
  TaskResult& task = run.labs[0].tasks.emplace_back();
  task.id = "1a";
  TestResult& test = task.tests.emplace_back();
  test.id = "1a.01";
  test.task = "1a";
  test.verdict = verdict;
  test.message = "It crashed.";
  note_miscompiles(course, Sanitize::none, run);
  ReportOptions options;
  options.is_plain = true;
  return text_report(run, course, options);
}

}  // namespace

TEST_CASE("miscompiles: a co_await in an initializer's braces is found, and none in a block's") {
  CHECK(traps_in("Beat beat{key, start, co_await ttl()};") == "b2");
  CHECK(traps_in("Beat beat = {\n  {key},\n  1 + twice(co_await ttl())};") == "b4");
  CHECK(traps_in("co_return Beat{.key = key, .ttl = co_await(ttl())};") == "b2");
  CHECK(traps_in("if (late) { co_await ttl(); }").empty());
  CHECK(traps_in("Job job{[]() -> Task<> { co_await ttl(); }};").empty());
  CHECK(traps_in("// Beat beat{co_await ttl()};\nsay(\"{co_await ttl()}\");").empty());
}

TEST_CASE("miscompiles: a temporary in an awaited call is found, and no named value") {
  CHECK(traps_in("co_await ask(Beat{key});") == "t2");
  CHECK(traps_in("co_await run(\n[job = std::move(job)] { job(); });") == "t3");
  CHECK(traps_in("Beat beat{key};\nco_await ask(beat, Options{});").empty());
  CHECK(traps_in("co_await insist([&] { return ask(Beat{key}); });").empty());
}

TEST_CASE("miscompiles: only GCC 12 is blamed, before the failure of a test that has run") {
  const std::string report = report_with("GNU", "12.2.0", Verdict::crash);
  REQUIRE(has(report, "It crashed."));
  CHECK(report.find("GCC 12") < report.find("It crashed."));
  CHECK(has(report, "labs/01-ownership/src/box.hpp:2"));
  CHECK_FALSE(has(report_with("GNU", "13.1.0", Verdict::crash), "GCC 12"));
  CHECK_FALSE(has(report_with("Clang", "12.0.1", Verdict::crash), "GCC 12"));
  CHECK_FALSE(has(report_with("GNU", "12.2.0", Verdict::build), "GCC 12"));
}

}  // namespace grader::miscompiles_test
