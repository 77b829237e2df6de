// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Writes results.csv, the results of a class as a table for spreadsheets and scripts.
//
// Interface:
//   results_csv(results)    CSV (RFC 4180) in UTF-8, with the mark by which Excel knows it
//   waiting_first(rows), tasks_in(rows), score_in(row, task)   which index.html uses too
//
// Invariants: learners who wait come first, and their column "score" is empty. Otherwise rows are
// sorted by name, and nobody is ranked. A name that a spreadsheet would take for a formula stays
// text. New columns are added at the end.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/class_rows.hpp>

namespace grader {

std::string results_csv(const ClassResults& results);

std::vector<const ClassRow*> waiting_first(const std::vector<ClassRow>& rows);
std::map<std::string, Hundredths> tasks_in(const std::vector<ClassRow>& rows);  // their maxima
const TaskScore* score_in(const ClassRow& row, const std::string& task);        // null: not judged

}  // namespace grader
