// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Provides the event trace for a simulated test that failed in a check after its simulation ended.
//
// Interface: tell_run_before_failure(records, test, root, result). `records` come from a rerun of
// the test that also traces its passing simulations. The last simulation before the failure becomes
// the trace of `result`, with the failure as its last line. Without such a simulation, nothing
// changes.
// REQUIRES: the result has a failure.
// Thread rule: pure.
#pragma once

#include <grader/report/result.hpp>

#include <filesystem>
#include <string>

namespace grader {

void tell_run_before_failure(const std::string& records, const std::string& test,
                             const std::filesystem::path& root, TestResult& result);

}  // namespace grader
