// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Searches for undefined behaviour after ./grade run has printed its text report (decision 0065).
//
// Interface: recheck_after_report(...) runs tests again with extra checks.
//   - If the report shows a wrong answer, that test runs with the standard library's assertions.
//   - A test that has crashed runs with AddressSanitizer.
//   - A failed assertion already names its cause, so nothing runs again. The same holds for a wrong
//     answer that the explorer or the simulator has explained.
//   - If all tests pass and the user asked for the search (`is_asked`), they all run again.
//     Without `is_asked`, the function only offers the search.
// If a failure stays unexplained, the function suggests the next check to try. It changes neither
// the run's results nor the exit code.
// Thread rule: the main thread.
#pragma once

#include <grader/cli/context.hpp>
#include <grader/course/request.hpp>
#include <grader/report/result.hpp>

namespace grader {

void recheck_after_report(const Context& context, const Course& course, Request request,
                          const RunResult& run, bool is_asked);

}  // namespace grader
