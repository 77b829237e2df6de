// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Upgrades rows of results that version 0.4.0 of the grader stored. That version kept the text of a
// written answer, but only the name of a PDF, and nothing about pictures.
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
