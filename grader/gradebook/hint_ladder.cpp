// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/gradebook/hint_ladder.hpp>

#include <algorithm>
#include <utility>

namespace grader {

HintLadder::HintLadder(LearnerProgress& progress, std::string task,
                       const std::vector<HintStep>& steps)
    : progress_(progress), task_(std::move(task)), highest_(progress.hints_taken(task_)) {
  for (const HintStep& step : steps)
    by_step_[step.name] = progress_.hints_taken(task_ + "/" + step.name);
  if (steps_at(highest_).empty())
    for (auto& [name, rung] : by_step_) rung = highest_;
}

int HintLadder::seen(const std::set<std::string>& names) const {
  int lowest = highest_;
  for (const std::string& name : names) lowest = std::min(lowest, by_step_.at(name));
  return lowest;
}

std::set<std::string> HintLadder::steps_at(int rung) const {
  std::set<std::string> names;
  for (const auto& [name, reached] : by_step_)
    if (reached >= rung) names.insert(name);
  return names;
}

void HintLadder::take(const std::set<std::string>& names, int rung, std::int64_t now_s) {
  for (auto& [name, reached] : by_step_) {
    if (names.contains(name)) reached = std::max(reached, rung);
    if (reached > 0) progress_.take_hint(task_ + "/" + name, reached, now_s);
  }
  highest_ = std::max(highest_, rung);
  progress_.take_hint(task_, rung, now_s);
}

}  // namespace grader
