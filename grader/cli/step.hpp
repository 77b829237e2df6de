// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The arguments of ./grade step. The program `everyday` declares them for its help text and for tab
// completion. The program `workshop` runs the command (workshop/step.cpp).
// Thread rule: the main thread.
#pragma once

#include <grader/cli/arguments.hpp>
#include <grader/course/request.hpp>

namespace grader {

struct StepWords {
  std::string test, schedule, export_folder;
  Request request;
  int port = 7300;
};

Verb declare_step(Arguments& arguments, const std::string& name, StepWords& words);
int run_step(const std::filesystem::path& root, StepWords& words);

}  // namespace grader
