// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Compares the measured waits with their goals.
#include <grader/engine/bench/waits.hpp>

#include <algorithm>

namespace grader {
namespace {

// The goals are in seconds, for a machine with two idle cores (docs/measuring.md).
constexpr double watch_median_goal_s = 1.2;
constexpr double watch_max_goal_s = 5;
constexpr double next_median_goal_s = 4;
constexpr double next_max_goal_in_previews = 2;
constexpr double typo_median_goal_s = 0.6;
constexpr double typo_max_goal_s = 1.5;
constexpr double test_median_goal_s = 3;
constexpr double test_max_goal_s = 8;
constexpr double task_median_goal_s = 8;
constexpr double task_max_goal_s = 20;

double lower_median(std::vector<double> seconds) {
  std::sort(seconds.begin(), seconds.end());
  return seconds[(seconds.size() - 1) / 2];
}

void add_goals(const std::string& id, const std::vector<double>& seconds, bool is_complete,
               double median_goal_s, double max_goal_s, std::vector<WaitGoal>& goals) {
  WaitGoal median{id + "-median", std::nullopt, median_goal_s};
  WaitGoal max{id + "-max", std::nullopt, max_goal_s};
  if (is_complete) {
    median.seconds = lower_median(seconds);
    max.seconds = std::ranges::max(seconds);
  }
  goals.insert(goals.end(), {median, max});
}

// Adds two goals for the time until the next failure is shown: the median, and the worst case. For
// the worst case, each task's limit is a multiple of the time that it takes to report a wrong edit
// (wrong_edit_s, also called the preview). The task with the highest ratio of time to limit counts.
void add_next_failure_goals(const std::vector<TaskWaits>& tasks, bool is_complete,
                            std::vector<WaitGoal>& goals) {
  std::vector<double> seconds;
  WaitGoal worst{"next-worst", 0, 1};
  for (const TaskWaits& waits : tasks) {
    if (!waits.watch) continue;
    const double next_s = waits.watch->next_failure_s.value_or(0);
    const double goal_s = next_max_goal_in_previews * waits.watch->wrong_edit_s;
    is_complete = is_complete && waits.watch->next_failure_s;
    seconds.push_back(next_s);
    if (next_s * worst.goal_s > worst.seconds.value_or(0) * goal_s)
      worst = {worst.id, next_s, goal_s};
  }
  WaitGoal median{"next-median", std::nullopt, next_median_goal_s};
  if (is_complete)
    median.seconds = lower_median(seconds);
  else
    worst.seconds.reset();
  goals.insert(goals.end(), {median, worst});
}

}  // namespace

bool WaitsResult::is_all_met() const {
  const std::vector<WaitGoal> goals = goals_of(*this);
  return std::all_of(goals.begin(), goals.end(),
                     [](const WaitGoal& goal) { return goal.is_met(); });
}

std::vector<WaitGoal> goals_of(const WaitsResult& result) {
  std::vector<WaitGoal> goals;
  std::vector<double> tests_s;
  std::vector<double> tasks_s;
  std::vector<double> wrong_edits_s;
  std::vector<double> typos_s;
  for (const TaskWaits& waits : result.tasks) {
    if (!waits.error.empty()) continue;
    tests_s.push_back(waits.slowest_test().wall_s);
    tasks_s.push_back(waits.whole_task.wall_s);
    if (!waits.watch) continue;
    wrong_edits_s.push_back(waits.watch->wrong_edit_s);
    typos_s.push_back(waits.watch->typo_s);
  }
  if (!result.tasks.empty()) {
    const bool is_complete = tasks_s.size() == result.tasks.size();
    add_goals("test", tests_s, is_complete, test_median_goal_s, test_max_goal_s, goals);
    add_goals("task", tasks_s, is_complete, task_median_goal_s, task_max_goal_s, goals);
    if (!typos_s.empty()) {
      add_goals("watch", wrong_edits_s, is_complete, watch_median_goal_s, watch_max_goal_s, goals);
      add_goals("typo", typos_s, is_complete, typo_median_goal_s, typo_max_goal_s, goals);
      add_next_failure_goals(result.tasks, is_complete, goals);
    }
  }
  for (const FirstWait& first : result.firsts) {
    goals.push_back({first.id, std::nullopt, first.goal_s});
    if (first.wait.error.empty())
      goals.back().seconds = first.is_goal_of_cpu ? first.wait.cpu_s : first.wait.wall_s;
  }
  return goals;
}

}  // namespace grader
