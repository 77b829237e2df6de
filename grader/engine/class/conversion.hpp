// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Converts a folder of results that version 0.7.0 or an earlier one has written.
//
// Interface, in the order of the calls:
//   refuse_older_copies(folder)   throws a UsageError if assistants' copies have not been merged
//   convert_older_folder(older)   writes stand-ins, sheets and the log, and copies the ledger and
//                                 decisions.csv to old/. Returns what to tell the teacher
//   (the caller raises the format of the settings)
//   remove_older_sheet(folder)    removes decisions.csv, if old/ has the same bytes
//
// Invariants: no learner with a grade gets another number, except by entries typed since the last
// run. A number keeps the maximum that it was given for. Until the format is raised, the folder is
// whole for the older release, and an interrupted conversion starts again.
// Thread rule: one writer per folder.
#pragma once

#include <grader/engine/class/class_judge.hpp>
#include <grader/engine/class/class_settings.hpp>

#include <functional>

namespace grader {

inline constexpr const char* log_folder = "records/log";

struct OlderFolder {
  std::filesystem::path folder;
  const ClassPlan& plan;
  const Lab& lab;
  ClassSettings& settings;
  UploadStore& store;  // has the uploads of the download
  // The submissions of the download, by their stamps.
  const std::map<std::string, HandedIn>& download;
  // Returns a judge for these dropped tests, which has assessed those uploads.
  std::function<ClassJudge&(const std::set<std::string>& dropped)> judge_download;
};

void refuse_older_copies(const std::filesystem::path& folder);
std::vector<std::string> convert_older_folder(const OlderFolder& older);
void remove_older_sheet(const std::filesystem::path& folder);

}  // namespace grader
