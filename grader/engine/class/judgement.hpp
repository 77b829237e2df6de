// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The cached verdicts of one set of files, so that no submission of a class is judged twice.
//
// Interface:
//   read_judgement(file)              empty if there is none, or one of another format
//   write_judgement(file, judgement)  whole or not at all
//   keep_tasks(asked, judgement)      removes the tasks that are outdated, or no longer asked for
//   add_tasks(asked, run, judgement)  adds the tasks of a run; one with a fault of the grader is
//                                     outdated at once
//
// Invariant: verdicts are kept, and no points: weights may change, and are looked up when it is
// read (judge/score.hpp).
// Thread rule: as the file system.
#pragma once

#include <grader/course/starters/task_files.hpp>
#include <grader/report/result.hpp>

#include <filesystem>
#include <string>

namespace grader {

struct Judgement {
  Fingerprints tasks;  // of those that were judged: what their verdicts depend on besides
  RunResult run;       // as told()
  std::map<std::string, std::string> hidden_failures = {};  // their whole reports, by test
};

Judgement read_judgement(const std::filesystem::path& file);
void write_judgement(const std::filesystem::path& file, const Judgement& judgement);
void keep_tasks(const Fingerprints& asked, Judgement& kept);
void add_tasks(const Fingerprints& asked, RunResult run, Judgement& kept);

}  // namespace grader
