// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The tables of the progress file that say which code each verdict is about. They keep a test's
// last verdict on every version of the code, so that going back to a version, as `git stash` does,
// brings its verdicts back.
//
// Interface:
//   create_code_tables(database)
//   record_code_verdicts(database, root, task, version)   `version` is the task's code_version()
//                                                         from before the run
//   add_code_verdicts(database, root, tests)   sets each test's `code`. If that is `current`, the
//                                              verdict on this code replaces `last`
//   add_older_passes(database, tests)          sets each test's `older_pass`
//
// Thread rule: as Database.
#pragma once

#include <grader/gradebook/database.hpp>
#include <grader/gradebook/progress.hpp>

#include <filesystem>
#include <map>
#include <string>

namespace grader {

// The other verdicts say nothing about the code.
inline bool is_recorded(Verdict verdict) {
  return verdict != Verdict::grader_error && verdict != Verdict::skipped;
}

void create_code_tables(Database& database);
void record_code_verdicts(Database& database, const std::filesystem::path& root,
                          const TaskResult& task, const std::string& version);
void add_code_verdicts(Database& database, const std::filesystem::path& root,
                       std::map<std::string, TestProgress>& tests);
void add_older_passes(Database& database, std::map<std::string, TestProgress>& tests);

}  // namespace grader
