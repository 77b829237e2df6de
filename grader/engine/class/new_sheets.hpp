// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Creates the sheets that are missing (sheets.hpp).
//
// Interface:
//   blank_sheet(name, scale), add_sheet_row(..)   a sheet, and a row for one upload
//   numbered_sheet(term, entries, taken)          for the uploads that lack a row or a column
//   graders_sheet(grader, term, entries, taken)   for the uploads that no sheet of this grader has
//   drop_sheet(tests, taken)                      with a row that drops each of these tests
//
// `taken` are the names that sheets have or once had. No name is used twice, so that putting a file
// back overwrites nothing. A function returns no sheet if it would have no row.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/sheets.hpp>

namespace grader {

using SheetNames = std::set<std::string>;  // in lower case

Sheet blank_sheet(const std::string& name, const Scale& scale);
// `cells` are by heading. REQUIRES: the sheet comes from blank_sheet(), and has these headings.
void add_sheet_row(Sheet& sheet, const Learner& learner, const std::string& stamp,
                   const std::map<std::string, std::string>& cells);

std::optional<Sheet> numbered_sheet(const Term& term, const SheetEntries& entries,
                                    const SheetNames& taken);
std::optional<Sheet> graders_sheet(const std::string& grader, const Term& term,
                                   const SheetEntries& entries, const SheetNames& taken);
std::optional<Sheet> drop_sheet(const std::set<std::string>& tests, const SheetNames& taken);

std::vector<const Learner*> learners_by_name(const Learners& learners);

}  // namespace grader
