// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Gives a learner the starter test files for a drill. grader/drills/LAB/TASK.cpp is copied to
// my_tests/TASK/first.cpp. A file in a subfolder such as explore/ goes to the same subfolder there.
//
// Interface: offer_first_tests(course, task) copies them, and returns the lines that say what to do
// next. Invariant: it overwrites no file.
// Thread rule: no lock is taken, so two calls at the same time must not write the same files.
#pragma once

#include <grader/course/manifest.hpp>

#include <string>

namespace grader {

std::string offer_first_tests(const Course& course, const Task& task);

}  // namespace grader
