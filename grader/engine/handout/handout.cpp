// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/handout.hpp>
#include <grader/engine/handout/leaks.hpp>
#include <grader/engine/handout/open_regions.hpp>
#include <grader/engine/handout/record.hpp>
#include <grader/engine/handout/repository.hpp>
#include <grader/engine/submission/given_reference.hpp>
#include <grader/engine/submission/withheld_hints.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
namespace grader {
namespace fs = std::filesystem;
namespace {

const Lab* handed_lab(const Course& course, const std::string& word) {
  if (const Lab* lab = course.lab(word)) return lab;
  std::vector<std::string> known;
  for (const Lab& lab : course.labs) known.push_back(lab.id);
  for (const Assignment& assignment : course.syllabus.assignments) known.push_back(assignment.name);
  throw UsageError(say("handout.unknown-lab", word, fmt::format("{}", fmt::join(known, ", "))));
}

const Lab* last_lab_of(const Course& course, const Assignment& assignment) {
  std::set<std::string> tasks = assignment.given;
  for (const AssignedTask& task : assignment.tasks) tasks.insert(task.id);
  return tasks.empty() ? &course.labs.front() : &course.lab_of(*course.task(*tasks.rbegin()));
}

// A lab's number never brings an assignment that gives away the answers of an earlier one.
void plan_assignments(const Course& course, const std::string& through, HandoutPlan& plan) {
  const Syllabus& all = course.syllabus;
  const Assignment* const last = all.named(through);
  plan.through = last != nullptr ? &course.labs.front() : handed_lab(course, through);
  plan.syllabus = all;
  plan.syllabus.assignments.clear();
  const auto is_graded = [&](const std::string& task) { return all.of_task(task) != nullptr; };
  for (const Assignment& one : all.assignments) {
    const Lab* const lab = last_lab_of(course, one);
    if (last == nullptr && (lab > plan.through || std::ranges::any_of(one.given, is_graded)))
      continue;
    plan.through = std::max(plan.through, lab);
    plan.syllabus.assignments.push_back(one);
    plan.given_tasks.insert(one.given.begin(), one.given.end());
    if (&one == last) break;
  }
  std::erase_if(plan.syllabus.tests, [&](const PrivateTest& test) {
    return &course.lab_of(course.task_of(*course.test(test.id))) > plan.through;
  });
}

// Has the handout moved on from this assignment, to a later assignment or a later lab?
bool is_past_assignment(const Course& course, const HandoutPlan& plan, const std::string& through,
                        const Assignment& one) {
  if (plan.syllabus.named(one.name) == nullptr) return false;
  return one.name != plan.syllabus.assignments.back().name ||
         (course.syllabus.named(through) == nullptr && last_lab_of(course, one) < plan.through);
}

// A workshop's own lab is the reference too, except for a few functions.
void require_no_due_solution(const Course& course, const HandoutPlan& plan,
                             const std::string& through) {
  for (const Assignment& one : course.syllabus.assignments) {
    if (is_past_assignment(course, plan, through, one)) continue;
    for (const AssignedTask& task : one.tasks) {
      const Lab& lab = course.lab_of(*course.task(task.id));
      if (plan.workshop != nullptr && lab.id <= plan.workshop->id)
        throw UsageError(say("handout.workshop-graded", task.id, one.name));
      if (plan.is_given(lab) || plan.given_tasks.contains(task.id))
        throw UsageError(say("handout.given-graded", task.id, one.name));
    }
  }
}

void plan_workshop(const Course& course, const std::string& through, const std::string& workshop,
                   HandoutPlan& plan) {
  plan.workshop = handed_lab(course, workshop);
  if (plan.workshop->id > plan.through->id)
    throw UsageError(say("handout.workshop-later", workshop, through));
  if (plan.is_given(*plan.workshop)) throw UsageError(say("handout.given-workshop", workshop));
  if (plan.workshop->workshop_parts.empty()) throw UsageError(say("handout.no-workshop", workshop));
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

void remember_handout(const Course& course, const HandoutPlan& plan,
                      const std::vector<HandoutFile>& files) {
  std::map<std::string, std::string> handed;
  for (const HandoutFile& file : files)
    if (file.path.starts_with("labs/")) handed[file.path] = file.text;
  remember_given(course, handed);
  if (plan.workshop == nullptr) remember_withheld(course, plan.syllabus);
}

}  // namespace

HandoutPlan plan_handout(const Course& course, const std::string& through,
                         const std::string& workshop, const std::string& given) {
  HandoutPlan plan;
  if (workshop.empty())
    plan_assignments(course, through, plan);
  else
    plan.through = handed_lab(course, through);
  const Syllabus withheld = with_withheld_hints(course).syllabus;
  plan.syllabus.without_hints = withheld.without_hints;
  plan.syllabus.without_answers = withheld.without_answers;
  for (const std::string& word : listed_words(given)) {
    const Task* const task = course.task(word);
    const Lab* const lab = task != nullptr ? &course.lab_of(*task) : handed_lab(course, word);
    if (lab->id > plan.through->id) throw UsageError(say("handout.given-later", lab->id, through));
    (task != nullptr ? plan.given_tasks : plan.given).insert(word);
  }
  const auto is_given = [&](const Task& task) { return plan.given_tasks.contains(task.id); };
  for (const Lab& lab : course.labs)
    if (std::ranges::all_of(lab.tasks, is_given)) plan.given.insert(lab.id);
  if (!workshop.empty()) plan_workshop(course, through, workshop, plan);
  require_no_due_solution(course, plan, through);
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
  if (!handout.leaks.empty()) {
    fs::remove_all(aside);
    return handout;
  }
  try {
    remember_handout(course, plan, files);
  } catch (...) {  // no handout exists that the records do not know
    fs::remove_all(aside);
    throw;
  }
  fs::rename(aside, folder);
  return handout;
}

void withhold_everywhere(const Course& course, const std::string& what, HandoutPlan& plan) {
  for (const std::string& word : listed_words(what)) {
    if (word != "hints" && word != "answers") throw UsageError(say("handout.bad-withhold"));
    auto& tasks = word == "hints" ? plan.syllabus.without_hints : plan.syllabus.without_answers;
    for (const Lab& lab : course.labs)
      for (const Task& task : lab.tasks) tasks.insert(task.id);
  }
}

}  // namespace grader
