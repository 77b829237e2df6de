// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A run looked at through one test, for verbs that show one thing at a time.
//
// Interface:
//   open_tests(run)        the tests that do not pass yet, in manifest order
//   only_test(run, id)     the same run with nothing in it but that test
//   most_direct_failure(run)   the failing test with the fewest simulated events; a public one if
//                          there is any, and the first of equals. In place of a TIMEOUT, a failed
//                          cost test of its task, which names the slow call; otherwise any failure
//                          of that task which has a cause. Null if none fails
//   page_of_tests(run, first, count, columns)   a line for each, and one more if others exist
//
// Thread rule: pure.
#pragma once

#include <grader/report/result.hpp>

#include <string>
#include <vector>

namespace grader {

std::vector<const TestResult*> open_tests(const RunResult& run);

const TestResult* most_direct_failure(const RunResult& run);

// REQUIRES: the run holds the test.
RunResult only_test(const RunResult& run, const std::string& id);

std::string page_of_tests(const RunResult& run, std::size_t first, std::size_t count,
                          std::size_t columns);

}  // namespace grader
