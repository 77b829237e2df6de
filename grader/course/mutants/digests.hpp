// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Computes checksums (digests) of mutants and tests. The kill matrix (kill_matrix.hpp) stores the
// digests that a mutant and its tests had when the mutant's row was measured. If a digest has
// changed since then, the row is out of date.
//
// Interface:
//   mutant_digest(mutant)       a digest of the mutant's mode (such as asan), the tests that must
//                               kill it, and the code that its patch changes
//   test_digests(course, task)  one digest for each file with tests of the task, keyed by the
//                               file's path in the course
//
// Invariants: a digest covers only code, so comments, layout and test titles do not change it. A
// file's digest also covers the headers that the file includes in quotes, and the task's helper
// files (those without tests).
// Thread rule: no shared state; only reads files.
#pragma once

#include <grader/course/mutants/proofs.hpp>

#include <map>
#include <string>

namespace grader {

using DigestsByFile = std::map<std::string, std::string>;

std::string mutant_digest(const Mutant& mutant);
DigestsByFile test_digests(const Course& course, const Task& task);

}  // namespace grader
