// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Version 0.4.0 kept the texts of written answers, only the names of PDFs, and nothing of pictures.
//
// Interface: adopt_older_answers(published, judged) gives each such row a list of files. If nothing
// shows that its upload has changed, that is the list of today's upload. Otherwise it is what the
// old ledger knew, and the new answer is held back. Returns what the teacher should look at.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/class_rows.hpp>

namespace grader {

std::vector<std::string> adopt_older_answers(ClassRows& published, const ClassRows& judged);

}  // namespace grader
