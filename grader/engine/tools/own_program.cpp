// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/parts.hpp>
#include <grader/course/starters/task_files.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/includes.hpp>
#include <grader/engine/build/overlay.hpp>
#include <grader/engine/tools/own_program.hpp>
#include <grader/engine/tools/play.hpp>

#include <algorithm>
#include <map>
#include <set>

namespace grader {
namespace fs = std::filesystem;
namespace {

SourceList program_units(const Course& course, const Lab& lab, SourceFiles& files) {
  std::vector<fs::path> folders = {course.root / "labs" / lab.folder / "apps"};
  for (const Lab& each : course.labs)
    for (const char* const part : {"given", "server"})
      if (each.id <= lab.id) folders.push_back(course.root / "labs" / each.folder / part);
  SourceList units;
  for (const fs::path& folder : folders)
    for (const fs::path& file : files_under(folder))
      if (file.extension() == ".cpp" && file.parent_path().filename() != "tests")
        if (const SourceFile* const unit = files.find(file.string())) units.push_back(unit);
  return units;
}

// The tasks whose files the programs include, in either the learner's tree or the reference.
std::vector<const Task*> included_tasks(const Course& course, const Lab& lab) {
  SourceFiles files;
  const SourceList units = program_units(course, lab, files);
  std::set<const Task*> included;
  for (const char* const tree : {"solutions", "labs"}) {
    std::vector<std::string> folders;
    for (const Lab& each : course.labs) {
      const fs::path given = course.root / "labs" / each.folder;
      for (const fs::path& folder :
           {course.root / tree / each.folder / "src", given / "src", given / "include", given})
        folders.push_back(folder.string());
    }
    IncludeGraph graph(files, folders);
    const SourceList closure = graph.closure(units);
    for (const Lab& each : course.labs)
      for (const Task& task : each.tasks)
        for (const std::string& file : task.files) {
          const Include header{fs::path(file).lexically_relative("src").string()};
          if (std::count(closure.begin(), closure.end(), graph.resolve(nullptr, header)) > 0)
            included.insert(&task);
        }
  }
  std::vector<const Task*> tasks;
  for (const Lab& each : course.labs)
    for (const Task& task : each.tasks)
      if (included.contains(&task)) tasks.push_back(&task);
  return tasks;
}

bool share_a_file(const Course& course, const Task& one, const Task& other) {
  return &course.lab_of(one) == &course.lab_of(other) &&
         std::find_first_of(one.files.begin(), one.files.end(), other.files.begin(),
                            other.files.end()) != one.files.end();
}

// A program uses either the learner's version of a file or the reference's. So if a task uses the
// reference, all tasks that share a file with it must use the reference too.
void lend_shared_files(const Course& course, ProgramSources& sources) {
  for (std::vector<const Task*>* const lent : {&sources.undone, &sources.failing}) {
    for (std::size_t i = 0; i < lent->size(); ++i) {
      const Task& task = *(*lent)[i];
      const auto is_apart = [&](const Task* own) { return !share_a_file(course, *own, task); };
      const auto tied = std::stable_partition(sources.own.begin(), sources.own.end(), is_apart);
      lent->insert(lent->end(), tied, sources.own.end());
      sources.own.erase(tied, sources.own.end());
    }
  }
}

}  // namespace

ProgramSources choose_sources(const Course& course, const Lab& lab,
                              const std::function<bool(const Task&)>& passes, bool may_lend) {
  ProgramSources sources;
  const std::set<std::string> given = tasks_given(course.root);
  const auto is_adapted = [&](const std::string& id) {
    return std::ranges::count(sources.adapted, id, &Task::id) > 0;
  };
  for (const Task* const task : included_tasks(course, lab)) {
    const bool is_undone = has_stub(course, *task) || fingerprint_of(course, *task).empty();
    const bool has_reference = may_lend && has_solutions(course, course.lab_of(*task));
    if (has_reference && is_undone) {
      sources.undone.push_back(task);
    } else if (has_reference) {
      (passes(*task) ? sources.own : sources.failing).push_back(task);
    } else if (has_adapter(course, lab, *task)) {
      const bool works = !is_undone && std::ranges::none_of(task->uses, is_adapted) &&
                         (given.contains(task->id) || passes(*task));
      (works ? sources.own : sources.adapted).push_back(task);
    } else {
      (is_undone ? sources.stubbed : sources.own).push_back(task);
    }
  }
  lend_shared_files(course, sources);
  return sources;
}

// The overlay is a folder early in the include path, whose headers forward to the chosen code. It
// gets a header for every task, even if the program does not use the task. If such a header were
// added only later, it would hide a header further down the include path. A compiler cache would
// not notice that, and would return an outdated object.
void lay_sources(const Course& course, const fs::path& build_folder, const Lab& lab,
                 const ProgramSources& sources) {
  std::map<std::string, std::string> trees;
  for (const Lab& each : course.labs)
    for (const Task& task : each.tasks)
      if (each.id <= lab.id) trees[task.id] = has_solutions(course, each) ? "solutions" : "labs";
  for (const auto* const tasks : {&sources.own, &sources.stubbed, &sources.adapted})
    for (const Task* const task : *tasks) trees[task->id] = "labs";
  for (const std::string& app : apps_of(course, lab)) {  // all apps, since one may start another
    write_overlay(course, build_folder, lab, app, trees);
    write_aliases(course, build_folder, lab, app, sources.adapted);
  }
}

}  // namespace grader
