// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Judging: intake, gate, build, sandbox, run, judge, score, in that order, one file a step.
//
// Interface:
//   judge(course, request, progress)     everything that `grader run` does between reading its
//                                        arguments and writing its report
//   build_ahead(course, request)         builds the learner's programs, and runs none
//
// For a learner who waits at the terminal, the tests are built and run in rounds, the cheapest
// first. No compiler runs beside a test. Judge mode has one round. With Request::stops_early or
// is_preview, the result lacks the tests that a failure has made needless.
//
// A fault of the grader is never blamed on the learner: it comes out as GRADER_ERROR.
// Thread rule: one judge() at a time in a process; it uses threads of its own.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/course/request.hpp>
#include <grader/report/result.hpp>

namespace grader {

RunResult judge(const Course& course, const Request& request, const Progress& progress);
void build_ahead(const Course& course, const Request& request);

// Does the test run in this mode? One that needs another mode is SKIPPED.
bool is_judged_here(const Test& test, Sanitize sanitize);

}  // namespace grader
