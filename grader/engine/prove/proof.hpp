// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What is to be proved, and the proof of one mutant or alternate.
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
  killed,        // by the tests of its note, with the verdict of its note
  survived,      // a test that was to fail passed
  other_reason,  // failed, with another verdict or rule than its note's
  broken,        // the patch does not fit, or what it makes does not compile
};

struct MutantProof {
  Mutant mutant;
  Outcome outcome = Outcome::broken;
  std::string verdict;                               // what it got
  std::vector<std::string> caught_by;                // the tests that failed in its own mode
  std::map<Sanitize, std::vector<std::string>> row;  // all tests that failed, by mode; if asked for
  std::map<std::string, std::string> signs;          // how the tests of its note fail (sign_of)
  std::map<std::string, std::string> values;         // and what they see (value_of)
  std::map<std::string, std::string> marks;          // of every failing test (mark_of)
  std::optional<std::int64_t> seeds;  // that a campaign ran until it failed; of several, the fewest
  std::string detail;                 // for people: why it is not killed, or a trial's rule
  std::int64_t duration_ms = 0;
  std::set<std::string> tests_run;  // in the matrix, the results of all others stay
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
  bool is_full = false;       // all tests of the task; for an alternate, under the sanitizers too
  bool counts_seeds = false;  // its simulated tests too, in the default mode
  int jobs = 0;
  int seeds = 0;                // alternates' plain builds also run as with `run --seeds`
  TestsByMutant outdated = {};  // besides their killers, these mutants run only these tests
  // If there are any, the mutants are the patches of a blind trial, and run these (trial.hpp).
  std::vector<const Test*> trial_tests = {};
};

}  // namespace grader
