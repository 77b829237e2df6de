// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A task's page ends each of its steps with a sentence such as "Now 1b.01 to 1b.03 pass". This file
// reads those sentences, so that `watch` knows which tests a step is expected to turn green.
//
// Interface:
//   steps_on_page(page, tests)    maps the id of each of a task's tests to its step, counted from 0
//   read_page_steps(course, task) the same for the task's own page, which may be absent
//
// A test that the page does not name is in the step of the test before it. The tests after the last
// named test form the last step.
// Thread rule: pure, except that the page is read.
#pragma once

#include <grader/course/manifest.hpp>

#include <map>
#include <string>
#include <vector>

namespace grader {

struct PageSteps {
  std::map<std::string, int> of_test;
  int last = 0;
};

PageSteps steps_on_page(const std::string& page, const std::vector<const Test*>& tests);
PageSteps read_page_steps(const Course& course, const Task& task);

}  // namespace grader
