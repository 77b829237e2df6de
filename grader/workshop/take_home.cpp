// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Copies a guest's work from a workshop's handout into a clone of the course.
//
// The work consists of the files of the workshop's tasks, and any other file that the guest has
// edited or added, such as that of a bonus task. The handout's remaining files are not copied: they
// are the reference solution, and would solve the rest of the course for the guest.
// Invariants: the handout is never modified. The guest's work in the clone is replaced only if the
// guest asks for that, and only after it has been backed up.
#include <grader/course/catalogue.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/starters/starter_files.hpp>
#include <grader/course/text.hpp>
#include <grader/course/workshop.hpp>
#include <grader/workshop/commands.hpp>

#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

namespace grader::workshop {
namespace {

namespace fs = std::filesystem;

// The learner's files in `root` that are new, or differ from their starters.
std::set<std::string> edited_files(const fs::path& root, const std::vector<Lab>& labs) {
  std::set<std::string> edited;
  for (const Lab& lab : labs) {
    std::map<std::string, std::string> starters;
    for (const Starter& starter : derive_starters(root, lab)) starters[starter.path] = starter.text;
    for (const char* const folder : {"src", "my_tests"}) {
      for (const fs::path& file : files_under(root / "labs" / lab.folder / folder)) {
        const std::string path = file.lexically_relative(root).generic_string();
        const bool is_hidden =
            file.filename().string().starts_with('.');  // such as an editor's swap file
        if (!is_hidden && read_text(file) != starters[path]) edited.insert(path);
      }
    }
  }
  return edited;
}

bool is_task_of_evening(const Lab& lab, const Task& task) {
  return std::ranges::any_of(lab.workshop_parts, [&](const std::string& part) {
    return std::ranges::count(task.files, workshop_part(part).file) > 0;
  });
}

std::set<std::string> work_of_evening(const Course& course, const Lab& lab) {
  std::set<std::string> paths = edited_files(course.root, course.labs);
  for (const Task& task : lab.tasks)
    if (is_task_of_evening(lab, task))
      for (const std::string& file : task.files) paths.insert("labs/" + lab.folder + "/" + file);
  std::erase_if(paths, [&](const std::string& path) { return !has_content(course.root / path); });
  return paths;
}

// The tasks of which `work` holds some of our solution: the handout's starter lacks a stub that the
// clone's starter has.
std::set<std::string> tasks_with_our_code(const Course& course, const fs::path& clone,
                                          const std::set<std::string>& work) {
  std::set<std::string> tasks;
  for (const Lab& lab : course.labs) {
    std::map<std::string, std::string> handed;
    for (const Starter& starter : derive_starters(course.root, lab))
      handed[starter.path] = starter.text;
    for (const Starter& starter : derive_starters(clone, lab)) {
      if (!work.contains(starter.path)) continue;
      const auto is_solved = [&](const std::string& line) {
        return has(line, "not_implemented(") && !has(handed[starter.path], line);
      };
      if (std::ranges::none_of(lines_of(starter.text), is_solved)) continue;
      for (const Task& task : lab.tasks)
        for (const std::string& file : task.files)
          if (starter.path == "labs/" + lab.folder + "/" + file) tasks.insert(task.id);
    }
  }
  return tasks;
}

void back_up(const fs::path& clone, const std::vector<std::string>& paths) {
  const fs::path folder = new_backup_folder(clone);
  for (const std::string& path : paths) write_synced(folder / path, read_text(clone / path));
  fmt::print("{}\n", say("take-home.backup", folder.string()));
}

void copy_work(const Course& course, const Lab& lab, const fs::path& clone, bool may_replace) {
  const std::set<std::string> work = work_of_evening(course, lab);
  std::vector<std::string> conflicts;
  for (const std::string& path : edited_files(clone, course.labs))
    if (work.contains(path) && read_text(clone / path) != read_text(course.root / path))
      conflicts.push_back(path);
  if (!conflicts.empty()) {
    const std::string list = fmt::format("  {}", fmt::join(conflicts, "\n  "));
    if (!may_replace) throw UsageError(say("take-home.conflict", list));
    back_up(clone, conflicts);
  }
  for (const std::string& path : work) {
    write_synced(clone / path, read_text(course.root / path));
    fmt::print("  {}\n", path);
  }
  for (const std::string& task : tasks_with_our_code(course, clone, work))
    fmt::print("{}\n", say("take-home.our-code", task));
}

}  // namespace

int take_home(const Course& course, const fs::path& clone, bool may_replace) {
  const Lab* const lab = evening_lab(course);
  if (lab == nullptr) throw UsageError(say("take-home.no-evening"));
  if (!has_content(clone / "labs" / lab->folder / "lab.json") || has_content(clone / evening_file))
    throw UsageError(say("take-home.no-clone", clone.string()));
  try {
    copy_work(course, *lab, clone, may_replace);
    write_text(clone / taken_home_file, lab->id + "\n");
  } catch (const CourseError& error) {
    throw UsageError(say("take-home.failed", error.what()));
  }
  fmt::print("{}\n", say("take-home.done", clone.string(), lab->id));
  return 0;
}

}  // namespace grader::workshop
