// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tells a learner which known mistake their code behaves like, from the kill matrix.
//
// Interface:
//   sign_of(test), value_of(test)       how a test failed, as a row of the matrix records it
//   name_misconceptions(course, run)    notes on a task's failing tests the mutant whose row is
//                                       nearest to them
//
// Invariants: a mutant is named only if a test of its note fails, each such test fails at the same
// check, and of the tests that either fails, at least three in five are failed by both. Where more
// than two mutants fit equally well, none is named.
// Thread rule: as the file system.
#pragma once

#include <grader/course/kill_matrix.hpp>
#include <grader/report/result.hpp>

namespace grader {

// How a test fails, as far as another run of the same mistake fails alike: "WRONG box.size() == 2".
std::string sign_of(const TestResult& test);
// What the failed check saw, cut short. It tells apart mistakes that fail the same check.
std::string value_of(const TestResult& test);

void name_misconceptions(const Course& course, RunResult& run);

}  // namespace grader
