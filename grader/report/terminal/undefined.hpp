// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The report of undefined behaviour that was found after the verdict (engine/judge/diagnosis.hpp).
//
// Interface: undefined_report(found, has_passed, course, options) begins with the learner's line.
// `found` holds one test, and `has_passed` says whether that test passes without the checks.
// sanitized_command(run, id, course, "asan") repeats a test of this run under that sanitizer.
// Thread rule: pure, but for the catalogue and for reading the learner's file.
#pragma once

#include <grader/report/formats/report.hpp>

#include <string>

namespace grader {

std::string undefined_report(const RunResult& found, bool has_passed, const Course& course,
                             const ReportOptions& options);

std::string sanitized_command(const RunResult& run, const std::string& id, const Course& course,
                              const std::string& sanitizer);

}  // namespace grader
