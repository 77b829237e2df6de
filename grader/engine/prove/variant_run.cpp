// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/judge/run_program.hpp>
#include <grader/engine/prove/variant_run.hpp>

#include <algorithm>
#include <deque>

namespace grader {
namespace {

bool runs_in(const Test& test, Sanitize sanitize) {
  return test.modes.empty() ||
         std::find(test.modes.begin(), test.modes.end(), to_string(sanitize)) != test.modes.end();
}

// The compiler may print pages about templates before its first error. They are left out.
std::string first_errors_of(const std::string& output) {
  constexpr std::size_t bytes_max = 2000;
  const std::size_t error = output.find(": error: ");
  return output.substr(error == std::string::npos ? 0 : output.rfind('\n', error) + 1, bytes_max);
}

}  // namespace

std::vector<const Test*> tests_for(const Course& course, const std::string& task,
                                   Sanitize sanitize) {
  std::vector<const Test*> tests;
  for (const Test* test : course.tests_of(*course.task(task)))
    if (runs_in(*test, sanitize)) tests.push_back(test);
  return tests;
}

std::vector<TestResult> run_variant(const Course& course, Sanitize sanitize, TestBuild variant,
                                    const std::vector<const Test*>& tests) {
  return run_built(course, sanitize, build_variant(course, sanitize, std::move(variant), tests),
                   tests);
}

std::vector<TestResult> run_built(const Course& course, Sanitize sanitize, const BuildResult& built,
                                  const std::vector<const Test*>& tests,
                                  const std::vector<std::string>& environment, int seeds) {
  std::deque<Program> programs(1);
  programs.front().code = Code::solutions_on_solutions;
  programs.front().tests = tests;
  programs.front().environment = environment;
  take_built(built, programs);
  Request request;
  request.tree = Tree::solutions;
  request.sanitize = sanitize;
  request.seeds = seeds;
  request.wants_shrinking = false;
  std::vector<TestResult> results;
  Hangs hangs;
  for (Program& program : programs) {
    std::deque<TestResult> own(program.tests.size());
    for (std::size_t i = 0; i < own.size(); ++i) {
      own[i].id = program.tests[i]->id;
      own[i].rule = program.tests[i]->rule;
      program.results.push_back(&own[i]);
    }
    if (program.built.is_ok) {
      run_program(course, request, program, hangs, [](const TestResult&) {});
    } else {
      for (TestResult& result : own) {
        result.verdict = Verdict::build;
        result.message = first_errors_of(program.built.output);
      }
    }
    results.insert(results.end(), own.begin(), own.end());
  }
  return results;
}

std::string failure_words(const TestResult& result, Sanitize sanitize) {
  return result.id + " " + std::string(to_string(result.verdict)) + " (" +
         std::string(to_string(sanitize)) + ")";
}

}  // namespace grader
