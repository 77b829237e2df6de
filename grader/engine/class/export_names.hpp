// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What the names in a course platform's export of submissions say (docs/decisions/0049).
//
//   Canvas       NAME_[LATE_]USERID_FILEID_FILE, and NAME_[LATE_]USERID_text.html or _link.html.
//                With anonymous grading, [LATE_]anon_ID stands for all before the file's id
//   Moodle       a folder NAME_ID_assignsubmission_PLUGIN[_], or that and _FILE. ID is the number
//                of the participant in this assignment, or of the group
//   Blackboard   TITLE_USERNAME_attempt_TIME_FILE, and the receipt TITLE_USERNAME_attempt_TIME.txt.
//                The word "attempt" is in the language of the course
//
// Interface: read_export_names(entries) describes each entry of one folder, in the same order. A
// name alone may fit in two ways, so the other entries and Blackboard's receipts decide.
// Invariant: an entry that fits no platform has only its `path` and `file`.
// Thread rule: reads only.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace grader {

struct ExportEntry {
  std::filesystem::path path;
  std::string file;      // as its student named it; empty for a folder of the platform
  std::string platform;  // "canvas", "moodle", "blackboard"
  std::string student;
  std::string id;
  std::string attempt;  // a later one is greater
  std::string upload;   // Canvas' number of the file, padded: a later one is greater
  bool is_late = false;
  bool is_work = true;        // not a receipt, or a text that was typed in
  bool is_importable = true;  // the gradebook knows the id
};

std::vector<ExportEntry> read_export_names(const std::vector<std::filesystem::path>& entries);

}  // namespace grader
