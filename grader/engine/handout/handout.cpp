// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/course_files.hpp>
#include <grader/engine/handout/handout.hpp>
#include <grader/engine/handout/leaks.hpp>
#include <grader/engine/handout/open_regions.hpp>
#include <grader/engine/handout/record.hpp>
#include <grader/engine/handout/repository.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <sstream>

namespace grader {
namespace fs = std::filesystem;
namespace {

const Lab* handed_lab(const Course& course, const std::string& word) {
  if (const Lab* lab = course.lab(word)) return lab;
  std::vector<std::string> known;
  for (const Lab& lab : course.labs) known.push_back(lab.id);
  throw UsageError(say("handout.unknown-lab", word, fmt::format("{}", fmt::join(known, ", "))));
}

void require_empty(const fs::path& folder) {
  std::error_code error;
  if (!fs::exists(folder, error)) return;
  if (!fs::is_directory(folder) || !fs::is_empty(folder, error) || error)
    throw UsageError(say("handout.not-empty", folder.string()));
}

// Reads what was written, not what was meant.
std::vector<std::string> leaks_in_folder(const Course& course, const HandoutPlan& plan,
                                         const fs::path& folder,
                                         const std::vector<HandoutFile>& files) {
  const Secrets secrets(course, plan);
  std::set<std::string> paths = {handout_record_file};
  for (const HandoutFile& file : files) paths.insert(file.path);
  std::vector<std::string> leaks = leaks_of_history(folder, paths);
  for (const std::string& path : paths)
    for (std::string& leak : secrets.leaks_in(path, read_text(folder / path)))
      leaks.push_back(std::move(leak));
  return leaks;
}

}  // namespace

HandoutPlan plan_handout(const Course& course, const std::string& through,
                         const std::string& workshop, std::string given) {
  HandoutPlan plan;
  plan.through = handed_lab(course, through);
  std::replace(given.begin(), given.end(), ',', ' ');
  std::istringstream words(given);
  for (std::string word; words >> word;) {
    const Lab* const lab = handed_lab(course, word);
    if (lab->id > plan.through->id) throw UsageError(say("handout.given-later", word, through));
    plan.given.insert(lab->id);
  }
  if (workshop.empty()) return plan;
  plan.workshop = handed_lab(course, workshop);
  if (plan.workshop->id > plan.through->id)
    throw UsageError(say("handout.workshop-later", workshop, through));
  if (plan.is_given(*plan.workshop)) throw UsageError(say("handout.given-workshop", workshop));
  if (plan.workshop->workshop_parts.empty()) throw UsageError(say("handout.no-workshop", workshop));
  return plan;
}

Handout make_handout(const Course& course, const HandoutPlan& plan, const fs::path& folder) {
  for (const Lab& lab : course.labs) require_solutions(course, lab);
  require_git();
  require_empty(folder);
  const std::vector<HandoutFile> files = contents_of(course, plan);
  const fs::path aside = folder.string() + ".unchecked";
  require_empty(aside);  // it may be somebody's own
  write_files(aside, files);
  write_record(aside, record_of(plan, files));
  commit_all(aside, say("handout.commit", plan.through->id));
  Handout handout{files.size() + 1, leaks_in_folder(course, plan, aside, files)};
  if (handout.leaks.empty())
    fs::rename(aside, folder);
  else
    fs::remove_all(aside);
  return handout;
}

std::vector<std::string> untracked_notes(const Course& course, const HandoutPlan* plan) {
  const CourseFiles files = course_files(course.root);
  std::vector<std::string> notes;
  for (const auto& [paths, id] : {std::pair(&files.added, "handout.untracked-taken"),
                                  std::pair(&files.left_out, "handout.untracked-left")})
    for (const std::string& path : *paths)
      if (plan == nullptr || is_handed(*plan, path)) notes.push_back(say(id, path));
  return notes;
}

}  // namespace grader
