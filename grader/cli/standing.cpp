// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade without a verb: where the learner stands, and what to do next.
#include <grader/cli/context.hpp>
#include <grader/cli/evening.hpp>
#include <grader/cli/titles.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/translation.hpp>
#include <grader/gradebook/standing.hpp>
#include <grader/gradebook/unanswered.hpp>
#include <grader/report/terminal/layout.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

namespace grader {

namespace {

std::string state_of(const TaskStanding& one) {
  if (one.is_stale) return say("standing.stale");
  if (one.is_given && one.passed < one.total) return say("standing.given");
  if (one.is_done()) return say("standing.done");
  return say(one.is_begun() ? "standing.begun" : "standing.open");
}

std::string tasks_done(const std::vector<TaskStanding>& standings, const Lab* lab) {
  int done = 0;
  for (const TaskStanding& one : standings) done += one.lab == lab && one.is_done() ? 1 : 0;
  return say("standing.tasks-done", done, lab->tasks.size());
}

// The lab of the next task in full, and a line for each other lab.
void print_tasks(const std::vector<TaskStanding>& standings, const TaskStanding* next,
                 std::size_t title_width) {
  const Lab* lab = nullptr;
  for (const TaskStanding& one : standings) {
    const bool is_current = next != nullptr && next->lab == one.lab;
    if (one.lab != lab) {
      lab = one.lab;
      const auto core =
          say(core_is_done(standings, *lab) ? "standing.core-done" : "standing.core-open");
      fmt::print("{}{}\n", say("standing.lab", lab->id, lab->title, core),
                 is_current ? "" : tasks_done(standings, lab));
    }
    if (!is_current) continue;
    std::string row = fmt::format(
        "{} {}  {} {:>3}/{:<3} {} {}", &one == next ? ">" : " ", one.task->id,
        pad(translated(one.task->title), title_width), one.passed, one.total, state_of(one),
        one.task->is_core ? "" : say(one.task->is_project ? "report.project" : "report.stretch"));
    row.erase(row.find_last_not_of(' ') + 1);
    fmt::print("{}\n", row);
  }
}

void print_assignment(const Course& course, const Assignment& assignment,
                      const std::vector<TaskStanding>& standings, const TaskStanding* next) {
  const std::size_t title_width = width_of_titles(course);
  fmt::print("{}{}{}\n", say("syllabus.assignment", assignment.name, assignment.points()),
             assignment.due.empty() ? "" : say("syllabus.due", assignment.due),
             assignment.title.empty() ? "" : "  " + assignment.title);
  for (const TaskStanding& one : standings) {
    if (std::ranges::count(assignment.tasks, one.task->id, &AssignedTask::id) == 0) continue;
    std::string row =
        fmt::format("{} {}  {}  {} {:>3}/{:<3} {}", &one == next ? ">" : " ", one.task->id,
                    pad(translated(one.task->title), title_width),
                    pad(say("list.points", one.task->points), 10), one.passed, one.total,
                    state_of(one));
    row.erase(row.find_last_not_of(' ') + 1);
    fmt::print("{}\n", row);
  }
  const std::vector<WrittenPart> open = unanswered_parts(course, assignment);
  for (const WrittenPart& part : assignment.written) {
    const bool is_open = std::ranges::count(open, part.file, &WrittenPart::file) > 0;
    fmt::print("  {}\n", say(is_open ? "syllabus.written-open" : "syllabus.written",
                             assignment.place_of(part.file), part.points));
  }
}

void print_next(const TaskStanding& next) {
  const Task& task = *next.task;
  fmt::print("\n{}\n", say(next.is_begun() ? "standing.go-on" : "standing.next", task.id,
                           translated(task.title)));
  fmt::print("  {}\n", say("standing.read", task.chapter));
  for (const std::string& file : task.files_to_edit())
    fmt::print("  {}\n", say("standing.edit", "labs/" + next.lab->folder + "/" + file));
  fmt::print("  {}\n", say("standing.command", task.id));
  fmt::print("  {}\n",
             say(task.is_measured ? "standing.minutes-measured" : "standing.minutes-guess",
                 task.minutes_low, task.minutes_high));
  fmt::print("{}\n", say("standing.stop", task.id));
}

}  // namespace

std::string after_last_task(const Course& course, const std::vector<std::string>& words) {
  const auto is_named = [&](const Assignment& assignment) {
    return std::ranges::any_of(
        words, [&](const std::string& word) { return course.syllabus.named(word) == &assignment; });
  };
  std::string text;
  for (const Assignment& assignment : course.syllabus.assignments) {
    if (!words.empty() && !is_named(assignment)) continue;
    for (const WrittenPart& part : unanswered_parts(course, assignment))
      text += "\n  " + say("syllabus.written", assignment.place_of(part.file), part.points);
  }
  if (!text.empty()) return say("syllabus.still-to-write") + text;
  return say(words.empty() ? "standing.all-done" : "next.named-done");
}

void show_standing(Context& context) {
  const Course& course = context.course();
  if (const Lab* const lab = evening_lab(course)) return show_evening(context, *lab);
  LearnerProgress progress(course.root);
  const auto standings = standing(course, progress.tests());
  const TaskStanding* next = next_task(standings, progress.last_task());
  if (course.syllabus.assignments.empty()) print_tasks(standings, next, width_of_titles(course));
  for (const Assignment& assignment : course.syllabus.assignments)
    print_assignment(course, assignment, standings, next);
  if (!course.syllabus.assignments.empty()) fmt::print("{}\n", say("syllabus.hand-in"));
  if (next == nullptr)
    fmt::print("\n{}\n", after_last_task(course, {}));
  else
    print_next(*next);
  if (std::filesystem::exists(course.root / "teacher/assignments.ini"))
    fmt::print("\n{}\n", say("standing.teacher"));
  if (!current_translation().is_empty()) fmt::print("{}\n", say("main.translated"));
  if (!progress.notice().empty()) fmt::print("{}\n", progress.notice());
}

}  // namespace grader
