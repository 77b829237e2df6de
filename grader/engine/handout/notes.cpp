// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Writes the notes that `handout` and `package` print for a teacher, about what is included and
// what is left out. The teacher can check them before publishing anything.
#include <grader/course/catalogue.hpp>
#include <grader/course/teacher_records.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/assignment_files.hpp>
#include <grader/engine/handout/course_files.hpp>
#include <grader/engine/handout/handout.hpp>
#include <grader/report/printable.hpp>

#include <fmt/ranges.h>

#include <algorithm>

namespace grader {

namespace {

// Warns about files in labs/NN/src that have no counterpart under solutions/. The handout's
// starters are generated from the solutions, so such a file is not handed out.
void note_files_beside_starters(const Course& course, const Lab& lab,
                                std::vector<std::string>& notes) {
  for (const std::filesystem::path& file : files_under(course.root / "labs" / lab.folder / "src")) {
    const std::string inside = file.lexically_relative(course.root / "labs").generic_string();
    if (!has(inside, "/.") && !std::filesystem::exists(course.root / "solutions" / inside))
      notes.push_back(say("handout.no-starter", one_line("labs/" + inside)));
  }
}

}  // namespace

std::vector<std::string> file_notes(const Course& course, const HandoutPlan* plan) {
  const CourseFiles files = course_files(course);
  std::vector<std::string> notes;
  for (const auto& [paths, id] : {std::pair(&files.needed, "handout.own-file"),
                                  std::pair(&files.left_out, "handout.own-file-left"),
                                  std::pair(&files.of_class, "handout.class-data")})
    for (const std::string& path : *paths)
      if (plan == nullptr || is_handed(*plan, path)) notes.push_back(say(id, one_line(path)));
  if (plan == nullptr) return notes;
  for (const auto& [place, file] : files_for_learners(plan->syllabus))
    notes.push_back(say("handout.own-file", one_line(file)));
  for (const Lab& lab : course.labs)
    if (lab.id <= plan->through->id) note_files_beside_starters(course, lab, notes);
  return notes;
}

std::vector<std::string> plan_notes(const Course& course, const HandoutPlan& plan) {
  // Maps the id of a message to the labs, tasks or assignments that the message lists.
  std::map<std::string, std::vector<std::string>> lists;
  const auto add = [&](const std::string& id, const std::string& word) {
    if (std::ranges::count(lists[id], word) == 0) lists[id].push_back(word);
  };
  const auto is_given = [&](const std::string& id) {
    return plan.given_tasks.contains(id) || plan.is_given(course.lab_of(*course.task(id)));
  };
  for (const Assignment& one : course.syllabus.assignments)
    add(plan.syllabus.named(one.name) ? "handout.has-assignments" : "handout.lacks-assignments",
        one.name);
  for (const Lab& lab : course.labs) {
    if (lab.id > plan.through->id) break;
    if (plan.given.contains(lab.id)) add("handout.made-given", lab.id);
    for (const Task& task : lab.tasks) {
      if (plan.syllabus.without_hints.contains(task.id)) add("handout.lacks-hints", task.id);
      if (plan.syllabus.without_answers.contains(task.id)) add("handout.lacks-answers", task.id);
      for (const std::string& used : task.uses)
        if (plan.syllabus.of_task(task.id) && !plan.syllabus.of_task(used) && !is_given(used))
          add("handout.needs-tasks", used);
      if (!is_given(task.id)) continue;
      if (!plan.is_given(lab)) add("handout.made-given-tasks", task.id);
      if (task.is_project) add("handout.solves-projects", task.id);
      if (const Assignment* const graded = course.syllabus.of_task(task.id))
        add("handout.solves-assignments", graded->name);
    }
  }
  std::vector<std::string> notes;
  for (const auto& [id, words] : lists)
    notes.push_back(say(id, fmt::format("{}", fmt::join(words, ", "))));
  for (const char* record : {withheld_hints_record, withheld_answers_record})
    if (!recorded_lines(course.root, record).empty())
      notes.push_back(say("handout.still-withheld", teacher_folder + std::string(record)));
  if (lists.contains("handout.lacks-hints") || lists.contains("handout.lacks-answers"))
    notes.push_back(say("handout.still-readable"));
  return notes;
}

}  // namespace grader
