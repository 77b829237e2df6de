// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Digests of what a row of the kill matrix was measured on.
//
// Interface:
//   mutant_digest(mutant)        of its mode, its killers and the code that its patch changes
//   test_digests(course, task)   for each file with tests of the task, by its path in the course
//
// Invariants: a digest covers code alone, so neither comments, layout nor a test's title change it.
// A file's digest also covers what it includes in quotes, and the task's files without tests.
// Thread rule: as the file system.
#pragma once

#include <grader/course/mutants/proofs.hpp>

#include <map>
#include <string>

namespace grader {

using DigestsByFile = std::map<std::string, std::string>;

std::string mutant_digest(const Mutant& mutant);
DigestsByFile test_digests(const Course& course, const Task& task);

}  // namespace grader
