// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What the folder of a class remembers besides its uploads and its log: whose results it holds, the
// options that stay in force, and which outputs the grader has written.
//
// Interface: has_settings(folder), is_folder_of_other(folder, lab), read_settings(folder, lab),
// write_settings(folder, lab, settings). A damaged file, or one of another lab, is a UsageError.
//
// The file is records/published.json, because earlier releases keep their ledger there, in format
// 1. They refuse format 2, and so can't write into a converted folder (conversion.hpp).
// Thread rule: one writer per folder.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/engine/class/csv.hpp>

#include <map>

namespace grader {

inline constexpr const char* settings_file = "records/published.json";

struct ClassSettings {
  bool is_of_older_release = false;
  std::string assignment;                    // as in UploadIdentity
  std::map<std::string, std::string> names;  // by the learner's key
  // By path, the hashes of what the grader has written there. While outputs are being replaced, a
  // file has two.
  std::map<std::string, std::string> written;

  std::string platform;
  std::string column;
  std::string due;
  CsvTable worksheet;
  std::int64_t worksheet_saved = 0;  // its file's time, which tells a new download of it
  CsvTable roster;
  std::int64_t roster_saved = 0;

  // Counts of the log's lines: those that a finished run has printed, and those up to the end of
  // the first run with this worksheet.
  std::size_t lines_told = 0;
  std::size_t lines_at_worksheet = 0;
};

bool has_settings(const std::filesystem::path& folder);
bool is_folder_of_other(const std::filesystem::path& folder, const Lab& lab);
ClassSettings read_settings(const std::filesystem::path& folder, const Lab& lab);
// REQUIRES: !settings.is_of_older_release.
void write_settings(const std::filesystem::path& folder, const Lab& lab,
                    const ClassSettings& settings);

}  // namespace grader
