// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Parses the file names in a course platform's export of submissions (docs/decisions/0049).
//
//   Canvas       NAME_[LATE_]USERID_FILEID_FILE, and NAME_[LATE_]USERID_text.html or _link.html.
//                With anonymous grading, [LATE_]anon_ID replaces everything before FILEID
//   Moodle       a folder NAME_ID_assignsubmission_PLUGIN[_], or that name followed by _FILE. ID is
//                the number of the participant in this assignment, or of the group
//   Blackboard   TITLE_USERNAME_attempt_TIME_FILE, and the receipt TITLE_USERNAME_attempt_TIME.txt.
//                The word "attempt" is in the language of the course
//
// Interface: read_export_names(entries, names) describes each entry of one folder, in the same
// order. A name alone can be ambiguous, so the other entries and Blackboard's receipts are
// consulted too.
// Invariant: an entry that fits no platform has only its `path` and `file`.
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace grader {

struct ExportEntry {
  std::filesystem::path path;
  std::string file;      // the student's own name for the file; empty for a folder of the platform
  std::string platform;  // "canvas", "moodle", "blackboard"
  std::string student;
  std::string id;
  std::string attempt;  // Blackboard's time; compares greater for a later attempt
  // Canvas' file id, zero-padded, so that a later upload compares greater
  std::string upload;
  bool is_late = false;
  bool is_work = true;        // false for a receipt, and for text typed into the platform
  bool is_importable = true;  // true if the platform's gradebook can match `id` to a student
};

enum class EntryNames { unknown, plain, canvas };  // what the teacher has said about them

std::vector<ExportEntry> read_export_names(const std::vector<std::filesystem::path>& entries,
                                           EntryNames names = EntryNames::unknown);

}  // namespace grader
