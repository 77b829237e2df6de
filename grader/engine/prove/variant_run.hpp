// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Builds and runs tests against one variant of the solution: a mutant or an alternate.
//
// Interface:
//   tests_for(course, task, sanitize)              the task's tests that run in this mode
//   run_variant(course, sanitize, variant, tests)  builds and runs the tests; returns the results
//   run_built(course, sanitize, built, tests, ..)  the same for programs that are already built
//   failure_words(result, sanitize)                "1b.04 WRONG (asan)"
//
// Invariant: every test gets a result; a program that does not compile gives BUILD for its tests.
// Thread rule: variants in different folders may run at once.
#pragma once

#include <grader/engine/build/variant.hpp>
#include <grader/report/result.hpp>

namespace grader {

std::vector<const Test*> tests_for(const Course& course, const std::string& task,
                                   Sanitize sanitize);
std::vector<TestResult> run_variant(const Course& course, Sanitize sanitize, TestBuild variant,
                                    const std::vector<const Test*>& tests);
std::vector<TestResult> run_built(const Course& course, Sanitize sanitize, const BuildResult& built,
                                  const std::vector<const Test*>& tests,
                                  const std::vector<std::string>& environment = {}, int seeds = 0);
std::string failure_words(const TestResult& result, Sanitize sanitize);

}  // namespace grader
