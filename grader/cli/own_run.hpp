// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The part of `run` that runs the learner's own tests (course/starters/own_tests.hpp).
//
// Interface: take_own_words(words) separates the arguments that name the learner's own tests from
// the other arguments. OwnRun selects those tests.
// Thread rule: the main thread.
#pragma once

#include <grader/course/manifest.hpp>

#include <string>
#include <vector>

namespace grader {

// Removes "mine" and the ids of own tests from `words`, and returns them.
std::vector<std::string> take_own_words(std::vector<std::string>& words);

struct OwnRun {
  // Selects the learner's own tests that `own_words` names or that belong to one of `tasks`. Throws
  // UsageError for an unknown id.
  OwnRun(Course given, const std::vector<std::string>& own_words,
         const std::vector<const Task*>& tasks);
  OwnRun(const OwnRun&) = delete;
  OwnRun& operator=(const OwnRun&) = delete;

  Course course;                   // a copy that also has the learner's own tests
  std::vector<const Test*> tests;  // these point into `course`
  std::string mistakes;            // one line for each mistake that affects the requested tests
};

}  // namespace grader
