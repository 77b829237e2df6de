// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The kill matrix of a lab, grader/mutants/NN-name/matrix.json: which tests each mutant fails
// (docs/architecture.md has the format).
//
// Interface:
//   matrix_file(course, lab)
//   read_matrix(file)                 its rows by mutant; none if it cannot be read
//   read_measured_tests(file)         by task, the digests of the tests that its rows were measured
//   on outdated_tests(course, mutants)   for each mutant whose row is not current, the tests to run
//                                     again: all of its task, or those of the files that have
//                                     changed
//
// Thread rule: as the file system.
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
