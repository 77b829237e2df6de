// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The kill matrix: which tests each mutant fails, by mode. `prove --full` writes it, and a run
// reads it to tell a learner which known mistake their code behaves like.
//
// Interface:
//   matrix_file, read_matrix            grader/mutants/NN-name/matrix.json, and its rows
//   name_misconceptions(course, run)    where the tests that a task fails are exactly one mutant's
//                                       row, and those of its note fail at the same checks, notes
//                                       that mutant and its sentence on each of them
//
// Invariants: no guess: two mutants with the same row name neither.
// Thread rule: as the file system.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/report/result.hpp>

#include <nlohmann/json_fwd.hpp>

namespace grader {

// How a test fails, as far as another run of the same mistake fails alike: "WRONG box.size() == 2".
std::string sign_of(const TestResult& test);

std::filesystem::path matrix_file(const Course& course, const Lab& lab);
nlohmann::json read_matrix(const std::filesystem::path& file);
void name_misconceptions(const Course& course, RunResult& run);

}  // namespace grader
