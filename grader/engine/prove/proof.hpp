// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The request for `prove`, and its result for one mutant or alternate.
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
  killed,        // the tests named in its note fail, with the verdict given there
  survived,      // a test that should have failed has passed
  other_reason,  // the tests fail, but with another verdict or rule than the note's
  broken,        // the patch does not apply, or the result does not compile
};

struct MutantProof {
  Mutant mutant;
  Outcome outcome = Outcome::broken;
  std::string verdict;                               // the verdict that the mutant got
  std::vector<std::string> caught_by;                // the tests that failed in its own mode
  std::map<Sanitize, std::vector<std::string>> row;  // failed tests by mode; only if `is_full`
  std::map<std::string, std::string> signs;          // how the tests of its note fail (sign_of)
  std::map<std::string, std::string> values;         // the values that they saw (value_of)
  std::map<std::string, std::string> marks;          // of every failing test (mark_of)
  // The number of seeds that a campaign needed to fail; the smallest, if several campaigns failed.
  std::optional<std::int64_t> seeds;
  std::string detail;  // for the report: why it was not killed, or the rule that a trial broke
  std::int64_t duration_ms = 0;
  std::set<std::string> tests_run;  // the matrix keeps its old results for all other tests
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
  bool counts_seeds = false;  // also run the task's simulated tests, without a sanitizer
  int jobs = 0;
  int seeds = 0;                // alternates' plain builds also run with `--seeds` of this value
  TestsByMutant outdated = {};  // for these mutants, run only the killers and the listed tests
  // If not empty, `mutants` are the patches of a blind trial, and these tests are run (trial.hpp).
  std::vector<const Test*> trial_tests = {};
};

}  // namespace grader
