// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What the compiler and the standard library can add to the report of a failure.
//
// Interface:
//   attach_warnings(course, program)   gives its failing tests the first warnings about the
//                                      learner's files
//   check_library_use(..., run, ...)   runs the failure that a report shows once more, with the
//                                      library's assertions. If one stops it, that is the failure
//   find_undefined(..., run, check, ...)   runs tests of a finished run once more, to look for
//                                      undefined behaviour. The run itself stays as it is
//   is_unexplained_crash(test)         true iff it has crashed, and no assertion names the cause
//   is_recheck_wanted()                false iff PATINA_RECHECK=0: then nobody looks unasked
//
// Invariant: no passing test fails by them, and no points change.
// Thread rule: as judge().
#pragma once

#include <grader/course/request.hpp>
#include <grader/engine/build/program.hpp>
#include <grader/report/result.hpp>

#include <cstdint>
#include <optional>

namespace grader {

void attach_warnings(const Course& course, const Program& program);

// It takes a compilation, so unless `is_asked` it looks only at CRASH and MEMORY. A test that
// has measured a leak runs under LeakSanitizer instead, which names the allocation.
void check_library_use(const Course& course, Request request, RunResult& run,
                       const Progress& progress, bool is_asked = false);

enum class Recheck : std::uint8_t { library_assertions, address_sanitizer };

// Returns a run that holds one of the request's tests, with the undefined behaviour as its failure.
// Returns nothing if there is none, or if the tests could not run.
std::optional<RunResult> find_undefined(const Course& course, Request request, const RunResult& run,
                                        Recheck check, const Progress& progress);

bool is_unexplained_crash(const TestResult& test);

bool is_recheck_wanted();

}  // namespace grader
