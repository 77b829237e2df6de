// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The receipt for a submission: the facts that every report format gives in addition to the
// verdicts.
//
// Interface:
//   attention_of(run)   why a teacher should review the submission: "refused", "ambiguous",
//                       "nothing-found", "given", "out-of-time" or "does-not-build". Empty if no
//                       review is needed
//   receipt_lines(run)  sentences that say which submitted file was used for which course file,
//                       which files are missing, any notes, and which tasks ran on the learner's
//                       own code for earlier tasks
//   receipt_text(run)   the same sentences as a paragraph
//
// All three results are empty unless the run judged a submission (judge mode).
// REQUIRES: for receipt_lines and receipt_text, `run` has been sanitised by told() (told.hpp).
// Thread rule: pure, except that the message catalogue is read.
#pragma once

#include <grader/report/result.hpp>

#include <string>
#include <vector>

namespace grader {

std::string attention_of(const RunResult& run);
std::vector<std::string> receipt_lines(const RunResult& run);
std::string receipt_text(const RunResult& run);

}  // namespace grader
