// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The sheets in the folder of a class.
//
// Interface:
//   read_sheets(folder, encoding)    all files decisions*.csv, sorted by name
//   taken_sheet_names(folder)        the names that sheets have, or have in backups/
//   create_sheet(folder, sheet)      REQUIRES: its name is not taken
//   back_up_sheets(folder, files)    copies each sheet that differs from its last backup to
//                                    backups/N/, where N counts the runs that copied any
//   stray_sheets(folder)             files that look like sheets, but are not read
//
// Thread rule: one writer per folder.
#pragma once

#include <grader/engine/class/new_sheets.hpp>

namespace grader {

struct SheetFiles {
  Sheets sheets;
  std::map<std::string, std::string> bytes;  // by name
};

SheetFiles read_sheets(const std::filesystem::path& folder, const std::string& encoding);
SheetNames taken_sheet_names(const std::filesystem::path& folder);
void create_sheet(const std::filesystem::path& folder, const Sheet& sheet);
void back_up_sheets(const std::filesystem::path& folder, const SheetFiles& files);
std::vector<std::string> stray_sheets(const std::filesystem::path& folder);

}  // namespace grader
