// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Translates the names that people type for a lab, a task or a test into ids.
//
// Interface: ids_meant(course, word) gives the ids of the labs, tasks or tests that a word names:
// "lab1" and "ownership" are 01, "1A", "task1a" and "box.hpp" are 1a, and "1a.8" is 1a.08. Only
// the name of a file or an assignment can give several ids, and an unknown word gives none.
// Thread rule: pure.
#pragma once

#include <grader/course/manifest.hpp>

#include <string>
#include <vector>

namespace grader {

std::vector<std::string> ids_meant(const Course& course, const std::string& word);

}  // namespace grader
