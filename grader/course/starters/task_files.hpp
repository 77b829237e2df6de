// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The learner's files of a task: has the task been done, and are they what was judged?
//
// Interface:
//   has_stub(course, task)         is a stub left, in a line of its own? A build would take minutes
//                                  to find out
//   fingerprint_of(course, task)   the same word as long as the files have the same text, whatever
//                                  their times; empty if a file is gone
//   fingerprints(course, tests)    the code_version() of each task of these tests, by its id
//
// Thread rule: reads only.
#pragma once

#include <grader/course/manifest.hpp>

#include <map>
#include <string>
#include <vector>

namespace grader {

bool has_stub(const Course& course, const Task& task);
std::string fingerprint_of(const Course& course, const Task& task);

using Fingerprints = std::map<std::string, std::string>;
Fingerprints fingerprints(const Course& course, const std::vector<const Test*>& tests);

}  // namespace grader
