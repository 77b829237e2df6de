// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tells a learner which known mistake (a mutant) fails the tests in the same way as the learner's
// code. It uses the kill matrix, which has a row for each mutant that records which tests fail on
// it, and how.
//
// Interface:
//   sign_of, value_of, mark_of          how a test failed, as a row of the matrix records it
//   symptoms_of(task)                   the sign, value and mark of each test that ran and passed
//                                       or failed
//   matching_mutant(.., rows, ..)       the id of the only row that matches; empty if in doubt
//   name_misconceptions(course, run)    adds that mutant's description to the task's failing tests
//
// Invariant: a mutant is named only if the same tests fail, every detail in its row matches, the
// row records more than just verdicts, and no other row matches.
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <grader/course/mutants/kill_matrix.hpp>
#include <grader/report/result.hpp>

namespace grader {

// The verdict and the failed check or rule, which are the same in every run with the same mistake.
// For example: "WRONG box.size() == 2".
std::string sign_of(const TestResult& test);
// The actual value in the failed check, truncated. It tells apart mistakes that fail the same
// check.
std::string value_of(const TestResult& test);

// A digest of the check, the step, the message and the value. Empty if only a verdict is known.
std::string mark_of(const TestResult& test);

struct Symptom {
  std::string test;
  bool fails = false;
  bool is_campaign = false;
  std::string sign;
  std::string value;
  std::string mark;
};

std::vector<Symptom> symptoms_of(const TaskResult& task);

// `rows` are those of the task's mutants.
std::string matching_mutant(const Course& course, const nlohmann::json& rows,
                            const std::string& mode, const std::vector<Symptom>& symptoms);

void name_misconceptions(const Course& course, RunResult& run);

}  // namespace grader
