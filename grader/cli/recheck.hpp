// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What `run` adds below its text report: a search for undefined behaviour (decision 0065).
//
// Interface: recheck_after_report(...) runs the wrong answer that the report shows once more, with
// library assertions, and a test that has crashed with AddressSanitizer. If that finds nothing, it
// names the next check to try. A failed assertion needs no search. If all tests pass, it runs them
// all if `is_asked`, and else offers to. It changes neither the run nor the exit code.
// Thread rule: the main thread.
#pragma once

#include <grader/cli/context.hpp>
#include <grader/course/request.hpp>
#include <grader/report/result.hpp>

namespace grader {

void recheck_after_report(const Context& context, const Course& course, Request request,
                          const RunResult& run, bool is_asked);

}  // namespace grader
