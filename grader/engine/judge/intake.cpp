// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/starters/added_files.hpp>
#include <grader/course/starters/reset.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/intake.hpp>
#include <grader/report/diagnostics/swallowed_lines.hpp>

#include <algorithm>
#include <set>

namespace grader {
namespace fs = std::filesystem;
namespace {

std::set<std::string> files_of(const Lab& lab) {
  std::set<std::string> files;
  for (const Task& task : lab.tasks) files.insert(task.files.begin(), task.files.end());
  return files;
}

// A src/ of version 0.2.0 lacks the files of the projects. They count as not begun.
void add_missing_starters(const Course& course, const Task& task) {
  const fs::path folder = course.root / "labs" / course.lab_of(task).folder;
  const auto exists = [&](const std::string& file) { return fs::exists(folder / file); };
  if (std::ranges::all_of(task.files, exists)) return;
  for (const Starter& starter : files_named(course, task.id, course.root))
    if (!fs::exists(course.root / starter.path)) restore_starter(course.root, starter, {});
}

}  // namespace

void take_in(const Course& course, RunResult& run) {
  for (LabResult& result : run.labs) {
    const Lab& lab = *course.lab(result.id);
    const fs::path folder = course.root / "labs" / lab.folder;
    const std::set<std::string> known = files_of(lab);
    for (const Task& task : lab.tasks) {
      if (task.is_project) add_missing_starters(course, task);
      for (const std::string& file : task.files)
        if (!fs::exists(folder / file))
          throw UsageError(say("intake.missing", (fs::path("labs") / lab.folder / file).string()));
    }
    for (const std::string& file : files_in_use(course, lab, Tree::labs)) {
      const std::string name = (course.root / file).lexically_relative(folder).string();
      if (!known.contains(name)) result.added_files.push_back(name);
      for (const std::size_t line : swallowing_comments(read_text(course.root / file)))
        run.receipt.notes.push_back(say("intake.swallowed", file, line));
    }
  }
}

}  // namespace grader
