// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reads a lab's kill matrix, grader/mutants/NN-name/matrix.json. A mutant is the reference solution
// with a planted bug, and its row in the matrix says which tests it fails (docs/course-files.md has
// the format).
//
// Interface:
//   matrix_file(course, lab)         the path of the lab's matrix.json
//   read_matrix(file)                the rows, keyed by mutant; empty if the file cannot be read
//   read_measured_tests(file)        for each task, the digests of the test files with which the
//                                    rows were measured
//   outdated_tests(course, mutants)  for each mutant whose row is out of date, the tests to run
//                                    again: all tests of its task if the mutant has changed,
//                                    otherwise the tests in the files that have changed
//
// Thread rule: no shared state; only reads files.
#pragma once

#include <grader/course/mutants/proofs.hpp>

#include <nlohmann/json_fwd.hpp>

#include <map>

namespace grader {

std::filesystem::path matrix_file(const Course& course, const Lab& lab);
nlohmann::json read_matrix(const std::filesystem::path& file);
nlohmann::json read_measured_tests(const std::filesystem::path& file);

using TestsByMutant = std::map<std::string, std::vector<const Test*>>;
TestsByMutant outdated_tests(const Course& course, const std::vector<Mutant>& mutants);

}  // namespace grader
