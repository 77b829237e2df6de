// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Recognises uploads in results that version 0.7.0 or an earlier one has stored. Those versions
// guessed the code page of a learner's file names and written answers, and stored checksums of the
// converted text. Today's checksums are of the bytes. An unchanged upload keeps its stored
// checksum, because the teacher's decisions refer to that checksum.
//
// Interface:
//   guessed_encoding(submission, published)
//       the code page with which the submission gets one of the fingerprints `published`, after
//       decoded_for_display(). Empty if there is none, or if it needs none
//   keep_published_answers(published, row, copies)
//       gives each unchanged answer in `row` the checksum that it has in the published row.
//       `copies` is the folder with the answers' bytes
//
// Thread rule: files are only read.
#pragma once

#include <grader/engine/class/class_rows.hpp>

namespace grader {

std::string guessed_encoding(const Submission& submission, const std::set<std::string>& published);
void keep_published_answers(const ClassRow& published, ClassRow& row,
                            const std::filesystem::path& copies);

}  // namespace grader
