// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Adds likely causes to the report of a failed test: compiler warnings, and the findings of a rerun
// with the standard library's assertions or a sanitizer.
//
// Interface:
//   attach_warnings(course, program)
//       adds the first compiler warnings about the learner's files to the program's failing tests
//   check_library_use(..., run, ...)
//       reruns the test whose failure the report shows, with the standard library's assertions on.
//       If an assertion fires, it is reported in place of the original failure
//   find_undefined(..., run, check, ...)
//       reruns tests of a finished run to look for undefined behaviour. `run` is not changed
//   is_unexplained_crash(test)   true iff the test has crashed, and no assertion names the cause
//   is_unexplained_wrong(..)     true iff the test is WRONG, and neither the explorer nor the
//                                simulator has shown the run that breaks a rule
//   is_recheck_wanted()          false iff PATINA_RECHECK=0, which turns automatic reruns off
//
// Invariant: these functions never make a passing test fail, and never change the points.
// Thread rule: the same as for judge().
#pragma once

#include <grader/course/request.hpp>
#include <grader/engine/build/program.hpp>
#include <grader/report/result.hpp>

#include <cstdint>
#include <optional>

namespace grader {

void attach_warnings(const Course& course, const Program& program);

// The rerun needs another compilation, so by default it is done only for the verdicts CRASH and
// MEMORY. `is_asked` lifts that restriction. A test that has measured a leak is rerun under
// LeakSanitizer instead, which shows where the leaked memory was allocated.
void check_library_use(const Course& course, Request request, RunResult& run,
                       const Progress& progress, bool is_asked = false);

enum class Recheck : std::uint8_t { library_assertions, address_sanitizer };

// Returns a run with the one test that showed undefined behaviour, which is reported as its
// failure. Returns nullopt if no test did, or if the tests could not run.
std::optional<RunResult> find_undefined(const Course& course, Request request, const RunResult& run,
                                        Recheck check, const Progress& progress);

bool is_unexplained_crash(const TestResult& test);

bool is_unexplained_wrong(const Test& test, const TestResult& result);

bool is_recheck_wanted();

}  // namespace grader
