// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A test program: its tests, the outcome of its build, and where the tests' results go.
//
// Interface: Program.
// Invariant: all tests of a program have the same task, visibility (public or hidden) and flavour.
// Thread rule: a plain value. No two programs point to the same TestResult.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/engine/build/test_programs.hpp>
#include <grader/report/result.hpp>

#include <deque>
#include <string>
#include <vector>

namespace grader {

struct Program {
  std::string target;  // the program's name; empty for a mutant or an alternate solution
  Code code = Code::labs_on_labs;
  Built built;
  std::vector<const Test*> tests;
  std::vector<TestResult*> results;  // parallel to tests; owned by the caller
  Sandbox sandbox;                   // for the compiler and other tools, when the code is untrusted
  std::vector<std::string> environment = {};  // extra environment variables for its tests
};

// Copies the outcome of build_tests() into each program. If the tests of one program have different
// outcomes, for example because one file did not compile, the program is split into several.
void take_built(const BuildResult& result, std::deque<Program>& programs);

// Moves the tests that the build has left out (TestBuild::takes_cheapest) to the returned programs.
std::deque<Program> take_left_out(const BuildResult& result, std::deque<Program>& programs);

std::vector<WantedTest> wanted_by(const std::deque<Program>& programs);

}  // namespace grader
