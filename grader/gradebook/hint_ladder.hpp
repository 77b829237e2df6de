// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How many rungs of a task's hints a learner has seen, for each of the task's steps.
//
// Interface:
//   HintLadder(progress, task, steps)
//   seen(names)                  the rungs that were seen for all of these steps
//   steps_at(rung)               the steps for which this rung was seen
//   take(names, rung, now_s)     records that it is seen now
//
// A step is stored like a task, under the name "2b/lock". The task itself keeps the highest rung
// of any step, which is what `solution` and a teacher read. If the task's rung is above those of
// all its steps, it was shown whole, by an older version or from a hints.md without steps.
// Thread rule: as LearnerProgress.
#pragma once

#include <grader/course/hint_steps.hpp>
#include <grader/gradebook/progress.hpp>

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace grader {

class HintLadder {
 public:
  HintLadder(LearnerProgress& progress, std::string task, const std::vector<HintStep>& steps);

  int seen(const std::set<std::string>& names) const;
  std::set<std::string> steps_at(int rung) const;
  void take(const std::set<std::string>& names, int rung, std::int64_t now_s);

 private:
  LearnerProgress& progress_;
  std::string task_;
  int highest_;
  std::map<std::string, int> by_step_;
};

}  // namespace grader
