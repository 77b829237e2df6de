// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reports undefined behaviour that was found by running a test again with extra checks
// (engine/judge/diagnosis.hpp).
//
// Interface: undefined_report(found, has_passed, course, options) returns a report that begins with
// the location in the learner's code. `found` holds one test, and `has_passed` says whether that
// test passes without the extra checks.
// sanitized_command(run, id, course, "asan") returns the command that repeats the test `id` of this
// run under that sanitizer.
// Thread rule: pure, except that the message catalogue and the learner's file are read.
#pragma once

#include <grader/report/formats/report.hpp>

#include <string>

namespace grader {

std::string undefined_report(const RunResult& found, bool has_passed, const Course& course,
                             const ReportOptions& options);

std::string sanitized_command(const RunResult& run, const std::string& id, const Course& course,
                              const std::string& sanitizer);

}  // namespace grader
