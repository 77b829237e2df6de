// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/sha256.hpp>
#include <grader/course/starters/code_version.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/build.hpp>
#include <grader/engine/judge/done_tasks.hpp>

#include <algorithm>
#include <set>

namespace grader {
namespace fs = std::filesystem;
namespace {

// The given files that the task's public tests can be made of.
std::string state_of_given(const Course& course, const Task& task, FileStates& files) {
  Sha256 hash;
  const auto add = [&](const fs::path& path) { hash.add(files.of(course.root / path)); };
  add("grader/testkit");
  add("grader/cmake");
  const Lab& own = course.lab_of(task);
  for (const Lab& lab : course.labs) {
    if (lab.id > own.id) break;
    for (const char* part : {"include", "given", "server"})
      add(fs::path("labs") / lab.folder / part);
    add(fs::path("solutions") / lab.folder / "src");
  }
  std::set<fs::path> tests;  // the task's own, and what the lab's tasks share
  std::error_code absent;
  const fs::path folder = course.root / "labs" / own.folder / "tests";
  for (const auto& entry : fs::directory_iterator(folder, absent))
    if (const Task* const owner = course.task(entry.path().filename().string());
        owner == nullptr || owner == &task)
      tests.insert(entry.path());
  for (const fs::path& path : tests) add(path);
  return hash.hex();
}

std::string state_of(const Course& course, const Task& task, FileStates& files) {
  std::string state = state_of_given(course, task, files) + " " + code_version(course, task);
  for (const std::string& used : task.uses) state += " " + code_version(course, *course.task(used));
  return state;
}

fs::path record_of(const Course& course, const Request& request, const Task& task) {
  return build_folder(course.root, request.sanitize) / "done" / task.id;
}

bool is_ordinary(const Request& request) {
  return request.tree == Tree::labs && request.base == Base::automatic && request.seed == 1 &&
         request.seeds == 0 && request.timeout_s == 0 && request.choices.empty() &&
         !request.checks_library && !request.is_preview;
}

// Nothing if a test is missing, or ended by no fault of the code's.
std::optional<bool> outcome_of(const Course& course, const TaskResult& result) {
  std::size_t left = 0;
  for (const Test* test : course.tests_of(*course.task(result.id))) left += test->is_hidden ? 0 : 1;
  bool has_passed = true;
  for (const TestResult& test : result.tests) {
    if (test.visibility == Visibility::hidden) continue;
    --left;
    if (test.verdict == Verdict::pass || test.verdict == Verdict::skipped) continue;
    if (test.verdict == Verdict::timeout || test.verdict == Verdict::deadlock ||
        test.verdict == Verdict::grader_error)
      return std::nullopt;
    has_passed = false;
  }
  if (left != 0) return std::nullopt;
  return has_passed;
}

}  // namespace

std::optional<bool> known_outcome(const Course& course, const Request& request, const Task& task,
                                  FileStates& files) {
  const fs::path record = record_of(course, request, task);
  if (!fs::exists(record)) return std::nullopt;
  const std::string text = read_text(record);
  const std::string state = state_of(course, task, files);
  if (text == "passed " + state) return true;
  if (text == "failed " + state) return false;
  return std::nullopt;
}

TaskStates task_states(const Course& course, const Request& request, FileStates& files) {
  TaskStates states;
  if (!is_ordinary(request)) return states;
  for (const Test* test : request.tests)
    if (!states.contains(test->task))
      states[test->task] = state_of(course, course.task_of(*test), files);
  return states;
}

void note_outcomes(const Course& course, const Request& request, const TaskStates& states,
                   const RunResult& run) {
  if (states.empty()) return;
  for (const LabResult& lab : run.labs) {
    for (const TaskResult& result : lab.tasks) {
      const auto outcome = outcome_of(course, result);
      if (!outcome) continue;
      try {
        write_text(record_of(course, request, *course.task(result.id)),
                   (*outcome ? "passed " : "failed ") + states.at(result.id));
      } catch (const CourseError&) {  // a full disk: then it is judged again
      }
    }
  }
}

}  // namespace grader
