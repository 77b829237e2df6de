// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Converts a folder of results that version 0.7.0 or an earlier one has written.
//
// Interface: convert_older_folder(older) returns what to tell the teacher. It writes stand-ins,
// sheets and the log, and moves the old ledger and decisions.csv to old/. The caller then raises the
// format of the settings, so that an interrupted conversion starts again.
// Thread rule: one writer per folder.
#pragma once

#include <grader/engine/class/class_judge.hpp>
#include <grader/engine/class/class_settings.hpp>

#include <functional>

namespace grader {

inline constexpr const char* log_file = "records/log.jsonl";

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

std::vector<std::string> convert_older_folder(const OlderFolder& older);

}  // namespace grader
