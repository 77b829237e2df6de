// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Where a learner stands: the course seen through the progress file.
//
// Interface:
//   standing(course, tests)             of each task, how many of its tests passed last time
//   next_task(standings, last_task)     the task to work on; null when everything is done
//   core_is_done(standings, lab)        has every core task of the lab been done?
//
// Only tests that can be judged here in the default mode count: not those that need a sanitizer,
// nor hidden ones that were not handed out.
// Thread rule: pure, but for reading the learner's files and looking whether hidden tests are
// there.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/gradebook/progress.hpp>

#include <map>
#include <string>
#include <vector>

namespace grader {

struct TaskStanding {
  const Lab* lab = nullptr;
  const Task* task = nullptr;
  int passed = 0;
  int total = 0;
  int tried = 0;          // tests whose last verdict was neither PASS nor NOT_IMPLEMENTED
  bool is_stale = false;  // has a test passed only on other code than today's?
  bool is_given = false;  // a workshop's handout brought its code, and no test failed on it yet
  // The number of the first assignment that needs it; -1 if none does, and 0 if there are none.
  int assignment = 0;

  bool is_done() const { return is_given || (passed == total && !is_stale); }
  bool is_begun() const { return passed + tried > 0; }
};

std::vector<TaskStanding> standing(const Course& course,
                                   const std::map<std::string, TestProgress>& tests);

// The first task that is not done, in this order: `last_task`; the core tasks of its lab, and of
// later labs; those of earlier labs that are begun; its lab's stretch tasks; the other core tasks;
// the other stretch tasks. So a learner who has skipped a lab is sent back to it last.
// REQUIRES: `standings` has the done tasks too, because `last_task` is looked up there.
const TaskStanding* next_task(const std::vector<TaskStanding>& standings,
                              const std::string& last_task);

bool core_is_done(const std::vector<TaskStanding>& standings, const Lab& lab);

}  // namespace grader
