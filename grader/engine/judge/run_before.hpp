// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The events for a simulated test that failed in a check after its runs.
//
// Interface: tell_run_before_failure(records, test, root, result) takes the records of the same
// test with its green runs told. The last run before the failure becomes the story of `result`, and
// the failure its last line. If there is no such run, nothing changes.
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
