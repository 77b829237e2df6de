// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/parts.hpp>
#include <grader/course/text.hpp>
#include <grader/course/workshop.hpp>
#include <grader/engine/handout/assignment_files.hpp>
#include <grader/engine/handout/blank_helper.hpp>
#include <grader/engine/handout/contents.hpp>
#include <grader/engine/handout/course_files.hpp>
#include <grader/engine/handout/dead_links.hpp>
#include <grader/engine/handout/open_regions.hpp>
#include <grader/engine/handout/own_pages.hpp>
#include <grader/engine/handout/withholding.hpp>

#include <algorithm>
#include <set>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr std::string_view handed_folders[] = {
    "docs/",         "grader/cli/",    "grader/cmake/",     "grader/course/", "grader/engine/",
    "grader/peers/", "grader/report/", "grader/gradebook/", "grader/testkit/",
    "grader/workshop/", "grader/editors/", ".vscode/", ".devcontainer/"};
constexpr std::string_view kept_folders[] = {"grader/testkit/tests/",
                                             "grader/testkit/explore/tests/",
                                             "grader/testkit/bench/", handout_templates};

template <std::size_t Size>
bool is_in(const std::string& path, const std::string_view (&folders)[Size]) {
  return std::any_of(std::begin(folders), std::end(folders),
                     [&](std::string_view folder) { return path.starts_with(folder); });
}

// Of a later lab only its page is handed out: other pages link to it.
bool is_handed_of_lab(const HandoutPlan& plan, const std::string& path) {
  const std::string id = path.substr(std::string_view("labs/").size(), 2);
  if (id > plan.through->id) return path.ends_with("/README.md");
  const std::size_t inside = path.find('/', std::string_view("labs/").size());
  if (path.find("/my_tests/") == inside) return false;
  // A folder tests/ deeper in a lab tests the given code, and needs the reference.
  return path.find("/src/") != inside && path.find("/tests/", inside + 1) == std::string::npos;
}

std::vector<Starter> starters_for(const Course& course, const HandoutPlan& plan, const Lab& lab) {
  std::vector<Starter> starters = derive_starters(course.root, lab);
  if (&lab != plan.workshop && !plan.is_given(lab) && plan.given_tasks.empty()) return starters;
  for (Starter& starter : starters) {
    std::set<std::string> functions;
    for (const WorkshopPart& part : blank_parts(lab))
      if (&lab == plan.workshop && starter.path == "labs/" + lab.folder + "/" + part.file)
        functions.insert(part.function);
    const auto is_blank = [&](const Region& region) {
      if (plan.is_given(lab) || plan.given_tasks.contains(region.task)) return false;
      return &lab != plan.workshop || functions.contains(name_of(region));
    };
    std::string text = open_regions(read_text(course.root / starter.solution), starter, is_blank);
    for (const Region& region : starter.regions) functions.erase(name_of(region));
    if (!starter.regions.empty() && !plan.given_tasks.contains(starter.regions.front().task))
      for (const std::string& helper : functions)
        text = with_blank_helper(text, helper, starter.regions.front().task);
    Stripped stripped = strip(text, starter.solution);
    starter.text = std::move(stripped.text);
    starter.regions = std::move(stripped.regions);
  }
  return starters;
}

std::string given_task_at(const HandoutPlan& plan, const Lab& lab, const std::string& path) {
  for (const Task& task : lab.tasks)
    for (const std::string& file : task.files)
      if (plan.given_tasks.contains(task.id) && path.ends_with("/" + file)) return task.id;
  return "";
}

// What the handout brings complete, a task a line.
std::string given_tasks(const Course& course, const HandoutPlan& plan) {
  std::set<std::string> blank;
  for (const Region& region : blank_regions(course, plan)) blank.insert(region.task);
  std::string given;
  for (const Lab& lab : course.labs)
    for (const Task& task : lab.tasks)
      if (lab.id <= plan.through->id && !blank.contains(task.id)) given += task.id + "\n";
  return given;
}

}  // namespace

bool is_handed(const HandoutPlan& plan, const std::string& path) {
  if (path.find('/') == std::string::npos) return true;
  if (path.starts_with("labs/")) return is_handed_of_lab(plan, path);
  return is_in(path, handed_folders) && !is_in(path, kept_folders);
}

HandoutFile file_of_course(const fs::path& root, const std::string& path) {
  const bool is_program =
      (fs::status(root / path).permissions() & fs::perms::owner_exec) != fs::perms::none;
  return {path, read_text(root / path), is_program};
}

void write_files(const fs::path& folder, const std::vector<HandoutFile>& files) {
  for (const HandoutFile& file : files) {
    write_text(folder / file.path, file.text);
    if (file.is_program)
      fs::permissions(folder / file.path,
                      fs::perms::owner_exec | fs::perms::group_exec | fs::perms::others_exec,
                      fs::perm_options::add);
  }
}

std::vector<HandoutFile> contents_of(const Course& course, const HandoutPlan& plan) {
  std::vector<HandoutFile> files = plan.extras;
  for (const std::string& path : course_files(course).all) {
    if (!is_handed(plan, path)) continue;
    files.push_back(file_of_course(course.root, path));
    if (path.ends_with(".md")) files.back().text = page_in_handout(course, plan, path);
  }
  withhold_help(course, plan.syllabus, files);
  for (HandoutFile& file : assignment_files(course, plan.syllabus))
    files.push_back(std::move(file));
  for (const Lab& lab : course.labs) {
    if (lab.id > plan.through->id) break;
    for (const Starter& starter : starters_for(course, plan, lab)) {
      files.push_back({starter.path, starter.text, false, given_task_at(plan, lab, starter.path)});
      files.push_back({starters_of_handouts + starter.path.substr(4), starter.text});
    }
  }
  if (plan.workshop != nullptr || !plan.given.empty() || !plan.given_tasks.empty())
    files.push_back({given_tasks_file, given_tasks(course, plan)});
  if (plan.workshop != nullptr) files.push_back({evening_file, plan.workshop->id + "\n"});
  unlink_missing_files(course.root, files);
  std::sort(files.begin(), files.end(),
            [](const HandoutFile& a, const HandoutFile& b) { return a.path < b.path; });
  return files;
}

std::vector<Region> blank_regions(const Course& course, const HandoutPlan& plan) {
  std::vector<Region> regions;
  for (const Lab& lab : course.labs)
    for (Starter& starter : starters_for(course, plan, lab))
      std::move(starter.regions.begin(), starter.regions.end(), std::back_inserter(regions));
  return regions;
}

}  // namespace grader
