// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Recognises in today's download the upload that an earlier release has graded.
//
// Interface:
//   has_older_code(older, row, stamp, now)    are the judged files those of the row?
//   has_older_answer(older, row, stamp, now)  is the written answer?
//   with_present_checksums(older, row, now)   the row's files, with today's checksums where the
//                                             download still has them
//
// Up to 0.7.0 the grader guessed encodings, and its checksums are of the converted text.
// Thread rule: files are only read.
#pragma once

#include <grader/engine/class/conversion.hpp>
#include <grader/engine/class/older_ledger.hpp>

namespace grader {

bool has_older_code(const OlderFolder& older, const OlderRow& row, const std::string& stamp,
                    const Assessment& now);
bool has_older_answer(const OlderFolder& older, const OlderRow& row, const std::string& stamp,
                      const Assessment& now);
std::vector<WrittenFile> with_present_checksums(const OlderFolder& older, const OlderRow& row,
                                                const Assessment& now);

}  // namespace grader
