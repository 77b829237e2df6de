// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Measures how long a learner waits for the grader: from an edit to its verdict, and for the first
// commands in a new clone.
//
// Interface:
//   measure_waits(course, tasks, grader, progress)   times edit to verdict, per test and per task
//   measure_first_waits(course, grader, progress)    times three commands, each in a fresh copy
//   sample_tests(course, task)                       the tests that are timed one at a time
//   goals_of(result)                                 each measured figure with its goal
//
// `grader` is the program that is timed. Each wait is one run of that program from start to exit,
// in a copy of the course (learner_copy.hpp) and without a compiler cache.
// Invariants: a command that fails, or a verdict other than PASS, gives an error and no figure. A
// goal is met only if all the figures that it needs were measured.
// Thread rule: one measurement at a time, and nothing else on the machine if you can.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/course/request.hpp>
#include <grader/engine/bench/watch_waits.hpp>

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace grader {

struct Wait {
  std::string command;  // "run 4e.01"
  double wall_s = 0;
  double cpu_s = 0;   // user and system time of the grader and its child processes
  double others = 0;  // how many processors other programs kept busy meanwhile
  std::string error;  // if not empty, the figures mean nothing
};

struct TaskWaits {
  std::string task;
  Wait first_run;           // includes the one-time builds, so it has no goal
  std::vector<Wait> tests;  // one for each of sample_tests(), each after an edit
  Wait whole_task;          // after another edit
  std::string error;  // the error of the first wait that failed; later waits were not measured
  std::optional<WatchWaits> watch = {};  // empty for a task that is a project

  const Wait& slowest_test() const;  // REQUIRES: no error
};

struct FirstWait {
  std::string id;  // "lab-03", "demo", "kv"
  Wait wait;
  bool is_goal_of_cpu = false;  // true: the goal limits CPU time; false: wall time
  double goal_s = 0;
};

struct WaitsResult {
  std::vector<TaskWaits> tasks;
  std::vector<FirstWait> firsts;
  std::string processor;
  int processors = 0;  // how many processors the commands could use
  double load_before = 0;
  double load_after = 0;

  bool is_all_met() const;
};

struct WaitGoal {
  std::string id;  // "test-median", "test-max", "task-median" and so on, or the id of a FirstWait
  std::optional<double> seconds;  // empty if a measurement is missing
  double goal_s = 0;

  bool is_met() const { return seconds && *seconds <= goal_s; }
};

// REQUIRES: `tasks` are in the order of the course.
WaitsResult measure_waits(const Course& course, const std::vector<const Task*>& tasks,
                          const std::filesystem::path& grader, const Progress& progress);
WaitsResult measure_first_waits(const Course& course, const std::filesystem::path& grader,
                                const Progress& progress);

// For each flavour except `compile`, the task's first public test that runs without a sanitizer.
std::vector<const Test*> sample_tests(const Course& course, const Task& task);

// If the number of tasks is even, the median is the lower of the two middle values. The median then
// meets its goal if and only if at least half of the tasks meet it.
std::vector<WaitGoal> goals_of(const WaitsResult& result);

}  // namespace grader
