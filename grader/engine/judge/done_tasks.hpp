// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Which of the learner's tasks pass all their public tests. A later task rests on them, so this is
// asked whenever that one is judged; while their text stays the same, so does the answer.
//
// Interface:
//   known_outcome(.., task, files)         as the last run said; nothing if the task, what it rests
//                                          on, or anything given has changed since
//   task_states(course, request, files)    what the tasks and all below them are like before a run
//   note_outcomes(.., states, run)         of the tasks whose public tests were all in the run
//
// Invariant: a run with another seed, base or tree changes nothing here. Neither does a time-out or
// a GRADER_ERROR, because the machine may be the reason. Thread rule: as the file system.
#pragma once

#include <grader/engine/build/file_states.hpp>
#include <grader/engine/judge/engine.hpp>

#include <map>
#include <optional>
#include <string>

namespace grader {

std::optional<bool> known_outcome(const Course& course, const Request& request, const Task& task,
                                  FileStates& files);
using TaskStates = std::map<std::string, std::string>;
TaskStates task_states(const Course& course, const Request& request, FileStates& files);
void note_outcomes(const Course& course, const Request& request, const TaskStates& states,
                   const RunResult& run);

}  // namespace grader
