// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Upgrades rows from version 0.4.0, which stored the text of written answers, only the names of
// PDFs, and no record of pictures.
//
// Interface: adopt_older_answers(published, judged) gives each such row a list of files. If there
// is no sign that the upload has changed, the row gets the files of the current upload. Otherwise
// it gets the files that the old ledger knew, and the new answer is held back. Returns notes on the
// answers that the teacher should check.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/class_rows.hpp>

namespace grader {

std::vector<std::string> adopt_older_answers(ClassRows& published, const ClassRows& judged);

}  // namespace grader
