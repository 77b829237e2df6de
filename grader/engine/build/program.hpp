// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A test program: the tests that it holds, how its build went, and the results that it fills in.
//
// Interface: Program.
// Invariant: its tests are of one task, one visibility and one flavour.
// Thread rule: a plain value; two programs never share a result.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/engine/build/build.hpp>
#include <grader/report/result.hpp>

#include <filesystem>
#include <string>
#include <vector>

namespace grader {

struct Program {
  std::string target;
  Code code = Code::labs_on_labs;
  Built built;
  std::vector<const Test*> tests;
  std::vector<TestResult*> results;      // parallel to tests; owned by the caller
  std::filesystem::path variant_source;  // instead of the solution's src/, when proving
  Sandbox sandbox;                       // of its compiler and other tools, when judging strangers
};

}  // namespace grader
