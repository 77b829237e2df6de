// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The labelled lines of a failure's report: check, expected, actual, where, rule and so on.
//
// Interface:
//   failure_facts(teller, test)   one part for each label, with its rank on a small screen
//   place_of(failure)             "file:line"
//   result_of(run, id)            null if the run does not have this test
//
// Thread rule: pure, but for the catalogue.
#pragma once

#include <grader/report/terminal/screen.hpp>
#include <grader/report/terminal/text_parts.hpp>

#include <string>
#include <vector>

namespace grader {

std::vector<ScreenPart> failure_facts(const Teller& teller, const TestResult& test);
std::string place_of(const Failure& failure);
const TestResult* result_of(const RunResult& run, const std::string& id);

}  // namespace grader
