// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Puts a submission into a pristine copy of the course, and tries to build and judge its tasks
// there.
//
// Interface:
//   SubmissionBuild build(course, request, submission, folder, progress, run)   makes the copy
//   build.judge_tasks(tasks)          fills in these results, which are part of `run`
//   own_bases(handed, task, failed)   a task is first built with the reference's code for the other
//                                     tasks. If that fails, it is retried once for each set that
//                                     this function returns, with the learner's code for the tasks
//                                     in that set
//
// A learner's .cpp files are added only if the linker reports an undefined symbol, so a stray file
// breaks nothing.
// Invariant: a further attempt never lowers a task's score.
// REQUIRES: the folder's lock is held; tasks are judged in the course's order.
// Thread rule: the same as for judge().
#pragma once

#include <grader/engine/judge/engine.hpp>
#include <grader/engine/submission/pristine.hpp>

#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace grader {

using TaskIds = std::set<std::string>;

class SubmissionBuild {
 public:
  SubmissionBuild(const Course& course, Request request, const Submission& submission,
                  const std::filesystem::path& folder, const Progress& progress, RunResult& run);

  void judge_tasks(const std::vector<TaskResult*>& tasks);

 private:
  void note_refused(const Lab& lab);
  void put_files(const Request& request, bool has_units) const;
  std::vector<TaskResult> attempt(const Request& request, bool has_units);
  std::vector<TaskResult> attempt(const TaskIds& tasks, const TaskIds& own, bool has_units);
  std::vector<TaskResult> attempt_and_link(const TaskIds& tasks, const TaskIds& own);
  void try_on_own_files(TaskResult& result);
  void note_public_tests(const TaskResult& result);
  bool passes_public_tests(const std::string& task);
  void try_data_on_own_files(TaskResult& result);

  Texts starters_;
  Texts files_;  // all of labs/*/src
  std::set<std::string> for_linking_;
  // Maps each file of an earlier lab that the gate (the check for forbidden code) has refused to
  // the id of that lab.
  std::map<std::string, std::string> refused_;
  Course copy_;
  Request request_;  // its tests point into copy_
  const Progress& progress_;
  RunResult& run_;
  TaskIds handed_;  // tasks that have work in the submission
  TaskIds failed_;  // tasks that have failed a test, or still have a stub
  std::map<std::string, bool> passes_public_;  // by task, where already known
};

std::vector<TaskIds> own_bases(const TaskIds& handed, const std::string& task,
                               const TaskIds& failed);

}  // namespace grader
