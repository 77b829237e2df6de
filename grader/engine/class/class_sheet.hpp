// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a teacher opens: a class's results as a table for other programs, and as a page.
//
// Interface:
//   class_csv(rows)                CSV (RFC 4180) in UTF-8, with the mark by which Excel knows it
//   class_page(course, lab, ..)    one HTML page, which works offline and on a phone
//   address_of(name)               a file's name as a part of a link
//   broken_rules(course, rows)     the rules that submissions break, and how many do; most first
//   rows_by_name, tasks_in, score_in   what both of them are made of
//
// Invariants: rows that need review come first, and their column "score" is empty. Otherwise rows
// are sorted by name, and nobody is ranked. A name that a spreadsheet would take for a formula
// stays text. New columns of the CSV are added at its end.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/class_rows.hpp>

#include <string>
#include <vector>

namespace grader {

std::string class_csv(const ClassRows& rows);
std::string class_page(const Course& course, const Lab& lab, const ClassRows& rows,
                       const std::vector<std::string>& absent);

std::string address_of(const std::string& name);

struct BrokenRule {
  const Rule* rule;
  int submissions;
};
std::vector<BrokenRule> broken_rules(const Course& course, const ClassRows& rows);

std::vector<const ClassRow*> rows_by_name(const ClassRows& rows);
std::vector<std::string> tasks_in(const ClassRows& rows);
const TaskScore* score_in(const ClassRow& row, const std::string& task);  // null: not judged

}  // namespace grader
