// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The verdicts with which a test can end. Reports, the gradebook and the mutants' notes all spell a
// verdict as to_string() does.
//
// Interface: Verdict, to_string(verdict), verdict_of(word)
// Invariant: verdict_of(to_string(verdict)) == verdict.
// Thread rule: pure.
#pragma once

#include <optional>
#include <string_view>

namespace grader {

// In order of precedence: the first that matches is the verdict (docs/grader.md, "Verdicts").
enum class Verdict {
  grader_error,
  tamper,
  not_implemented,
  output_limit,
  memory,
  race,
  ub,
  leak,
  deadlock,
  timeout,
  crash,
  wrong,
  premature_exit,
  pass,
  build,    // the program could not be built: nothing ran
  refused,  // the checks on the submission's sources refused it: nothing was built
  skipped,  // not judged in this mode
};

std::string_view to_string(Verdict verdict);  // "NOT_IMPLEMENTED"
std::optional<Verdict> verdict_of(std::string_view word);

}  // namespace grader
