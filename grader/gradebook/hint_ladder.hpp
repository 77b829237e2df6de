// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Records how many hint levels (rungs) a learner has seen, separately for each step of a task.
//
// Interface:
//   HintLadder(progress, task, steps)
//   seen(names)               the number of rungs that the learner has seen for all of these steps
//   steps_at(rung)            the steps for which the learner has seen this rung
//   take(names, rung, now_s)  records that the learner now sees this rung for these steps
//
// A step is stored like a task, under a name such as "2b/lock". The task's own record holds the
// highest rung of any step, and that is the number that ./grade solution reads.
// The task's rung can be higher than the rung of every step. That happens if a hint was shown
// whole, by an older grader or from a hints.md without steps. The task's rung then counts as seen
// for all steps.
// Thread rule: one thread at a time, like the LearnerProgress that it uses.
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
