// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The data types of the command `prove`: its request, and its result for one mutant (a wrong
// solution) or one alternate (another correct solution).
//
// Interface: ProveRequest, MutantProof with its Outcome, AlternateProof.
// Thread rule: plain values.
#pragma once

#include <grader/course/mutants/kill_matrix.hpp>
#include <grader/course/request.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace grader {

enum class Outcome {
  killed,        // the tests in the mutant's note fail, with the verdict given there
  survived,      // a test that should have failed has passed
  other_reason,  // the tests fail, but with another verdict or rule than the note's
  broken,        // the patch does not apply, or the result does not compile
};

struct MutantProof {
  Mutant mutant;
  Outcome outcome = Outcome::broken;
  std::string verdict;                               // the verdict that the mutant got
  std::vector<std::string> caught_by;                // the tests that failed in the mutant's mode
  std::map<Sanitize, std::vector<std::string>> row;  // failed tests by mode; only if `is_full`
  std::map<std::string, std::string> signs;          // how each test in the note fails (sign_of)
  std::map<std::string, std::string> values;         // the wrong value in each failure (value_of)
  std::map<std::string, std::string> marks;          // a digest of each test's failure (mark_of)
  // How many random seeds a simulated test had to try before it failed. If several such tests
  // failed, this is the smallest number.
  std::optional<std::int64_t> seeds;
  // For the report: why the mutant was not killed, or which rule a patch of a blind trial broke
  // (trial.hpp).
  std::string detail;
  std::int64_t duration_ms = 0;
  // The tests that were run. For all other tests, the kill matrix keeps its old results.
  std::set<std::string> tests_run;
};

struct AlternateProof {
  Alternate alternate;
  bool is_full = false;
  std::vector<std::string> rejected_by;  // "1b.04 WRONG (asan)"
  std::string detail;
  std::int64_t duration_ms = 0;
};

struct ProveRequest {
  std::vector<Mutant> mutants;
  std::vector<Alternate> alternates;
  bool is_full = false;       // run all tests of the task; for an alternate, with sanitizers too
  bool counts_seeds = false;  // count the seeds that simulated tests need to catch each mutant
  int jobs = 0;
  int seeds = 0;  // if > 0, alternates run with this `--seeds` in the plain build
  // For a mutant in this map, only the listed tests and the tests in its note are run.
  TestsByMutant outdated = {};
  // If not empty, `mutants` are the patches of a blind trial, and these tests are run (trial.hpp).
  std::vector<const Test*> trial_tests = {};
};

}  // namespace grader
