// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A test program: the tests that it holds, how its build went, and the results that it fills in.
//
// Interface: Program.
// Invariant: its tests are of one task, one visibility and one flavour.
// Thread rule: a plain value; two programs never share a result.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/engine/build/test_programs.hpp>
#include <grader/report/result.hpp>

#include <deque>
#include <string>
#include <vector>

namespace grader {

struct Program {
  std::string target;  // empty for a variant of the solution
  Code code = Code::labs_on_labs;
  Built built;
  std::vector<const Test*> tests;
  std::vector<TestResult*> results;  // parallel to tests; owned by the caller
  Sandbox sandbox;                   // of its compiler and other tools, when judging strangers
  std::vector<std::string> environment = {};  // of its tests, beyond what every test gets
};

// Gives each program what build_tests() has said of its tests. A program whose tests have fared
// differently becomes several.
void take_built(const BuildResult& result, std::deque<Program>& programs);

std::vector<WantedTest> wanted_by(const std::deque<Program>& programs);

}  // namespace grader
