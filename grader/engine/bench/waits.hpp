// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How long a learner waits for the grader: from an edit to its verdict, and in a new clone.
//
// Interface:
//   measure_waits(course, tasks, grader, progress)   edit to verdict, for one test and the task
//   measure_first_waits(course, grader, progress)    three first commands, each in a new copy
//   sample_tests(course, task)                       the tests that stand for "one test"
//   goals_of(result)                                  the figures beside their goals
//
// `grader` is the program that is timed. Each wait is one whole process of it, which runs in a copy
// of the course (learner_copy.hpp) without a compiler cache.
// Invariants: a command that fails, or a verdict other than PASS, gives an error and no figure. A
// goal is met only if every figure that it is about was measured.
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
  double cpu_s = 0;   // user and system, of the grader and all that it started
  double others = 0;  // processors that other programs kept busy meanwhile
  std::string error;  // if not empty, the figures mean nothing
};

struct TaskWaits {
  std::string task;
  Wait first_run;           // builds what is built once; no goal is about it
  std::vector<Wait> tests;  // one for each of sample_tests(), each after an edit
  Wait whole_task;          // after another edit
  std::string error;        // of the wait that failed; those after it were not measured
  std::optional<WatchWaits> watch = {};  // of a task that is not a project

  const Wait& slowest_test() const;  // REQUIRES: no error
};

struct FirstWait {
  std::string id;  // "lab-03", "demo", "kv"
  Wait wait;
  bool is_goal_of_cpu = false;  // otherwise of wall time
  double goal_s = 0;
};

struct WaitsResult {
  std::vector<TaskWaits> tasks;
  std::vector<FirstWait> firsts;
  std::string processor;
  int processors = 0;  // that the commands could use
  double load_before = 0;
  double load_after = 0;

  bool is_all_met() const;
};

struct WaitGoal {
  std::string id;                 // "test-median", "test-max", "task-median", .., or a FirstWait's
  std::optional<double> seconds;  // nothing, if a figure that it needs is missing
  double goal_s = 0;

  bool is_met() const { return seconds && *seconds <= goal_s; }
};

// REQUIRES: `tasks` are in the order of the course.
WaitsResult measure_waits(const Course& course, const std::vector<const Task*>& tasks,
                          const std::filesystem::path& grader, const Progress& progress);
WaitsResult measure_first_waits(const Course& course, const std::filesystem::path& grader,
                                const Progress& progress);

// The first public test of each flavour but `compile`, of those that run without a sanitizer.
std::vector<const Test*> sample_tests(const Course& course, const Task& task);

// The median is the lower one: it meets a goal if and only if half of the tasks do.
std::vector<WaitGoal> goals_of(const WaitsResult& result);

}  // namespace grader
