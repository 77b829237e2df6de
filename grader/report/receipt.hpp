// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What every format says about a submission besides its verdicts.
//
// Interface:
//   attention_of(run)    why a teacher should look at it: "refused", "ambiguous", "nothing-found",
//                        "given", "out-of-time" or "does-not-build". Empty for an ordinary score
//   receipt_lines(run)   sentences: which file was taken for which, which are missing, the notes,
//                        and which tasks ran on the learner's own earlier files
//   receipt_text(run)    the same as a paragraph
//
// All are empty in learn mode. REQUIRES for the sentences: `run` has gone through told().
// Thread rule: pure, but for the catalogue.
#pragma once

#include <grader/report/result.hpp>

#include <string>
#include <vector>

namespace grader {

std::string attention_of(const RunResult& run);
std::vector<std::string> receipt_lines(const RunResult& run);
std::string receipt_text(const RunResult& run);

}  // namespace grader
