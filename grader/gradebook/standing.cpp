// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/parts.hpp>
#include <grader/course/starters/code_version.hpp>
#include <grader/course/starters/task_files.hpp>
#include <grader/gradebook/standing.hpp>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <limits>

namespace grader {

namespace {

bool counts(const Test& test, bool has_hidden) {
  if (test.is_hidden && !has_hidden) return false;
  return test.modes.empty() ||
         std::find(test.modes.begin(), test.modes.end(), "none") != test.modes.end();
}

// In seconds since 1970; later than any run if the file is gone.
std::int64_t edited_at_s(const std::filesystem::path& file) {
  std::error_code error;
  const auto edited = std::filesystem::last_write_time(file, error);
  if (error) return std::numeric_limits<std::int64_t>::max();
  const auto since = std::chrono::file_clock::to_sys(edited).time_since_epoch();
  return std::chrono::floor<std::chrono::seconds>(since).count();
}

// The first graders recorded no text: for their verdicts only the files' times can tell.
bool was_edited_after(const Course& course, const Lab& lab, const Task& task, std::int64_t at_s) {
  return std::ranges::any_of(task.files, [&](const std::string& file) {
    return edited_at_s(course.root / "labs" / lab.folder / file) > at_s;
  });
}

// When the learner last edited a file of the task's code, other than the task's own files.
std::int64_t helpers_edited_at_s(const Course& course, const Task& task) {
  CodePaths helpers = code_paths(course, task);
  for (const std::string& file : task.files)
    helpers.erase("labs/" + course.lab_of(task).folder + "/" + file);
  std::int64_t at_s = 0;
  std::error_code absent;
  for (const std::string& helper : helpers)
    if (std::filesystem::is_regular_file(course.root / helper, absent))
      at_s = std::max(at_s, edited_at_s(course.root / helper));
  return at_s;
}

// Finds out which code the verdicts of versions up to 0.7.0 are about. These versions recorded the
// text of the task's own files at most, so the times of the other files have to decide.
void settle_older_verdicts(const Course& course, const Lab& lab, const Task& task,
                           std::vector<TestProgress>& judged) {
  const auto is_open = [](const TestProgress& test) {
    return test.code == JudgedCode::unknown ||
           (test.code == JudgedCode::other && !test.older_pass.files.empty());
  };
  if (std::ranges::none_of(judged, is_open)) return;
  const std::string files = fingerprint_of(course, task);
  const std::int64_t helpers_at_s = helpers_edited_at_s(course, task);
  std::int64_t at_s = 0;
  for (const TestProgress& test : judged)
    if (test.code == JudgedCode::unknown) at_s = std::max(at_s, test.at_s);
  const bool is_untouched =
      at_s == 0 || (helpers_at_s <= at_s && !was_edited_after(course, lab, task, at_s));
  for (TestProgress& test : judged) {
    if (!is_open(test)) continue;
    const OlderPass& pass = test.older_pass;
    const bool is_current =
        pass.files.empty() ? is_untouched : pass.files == files && helpers_at_s <= pass.at_s;
    if (is_current && !pass.files.empty()) test.last = Verdict::pass;
    test.code = is_current ? JudgedCode::current : JudgedCode::other;
  }
}

void count_verdicts(const std::vector<TestProgress>& judged, TaskStanding& one) {
  for (const TestProgress& test : judged) {
    if (test.last == Verdict::pass)
      ++one.passed;
    else if (test.last != Verdict::not_implemented)
      ++one.tried;
    one.is_stale = one.is_stale || (test.last == Verdict::pass && test.code == JudgedCode::other);
  }
}

// A handout has no reference that could stand in for an earlier task.
bool needs_task(const Course& course, const std::string& id, const Task& task) {
  if (id == task.id) return true;
  return !has_solutions(course, course.lab_of(task)) &&
         std::ranges::count(course.task(id)->uses, task.id) > 0;
}

int first_assignment_for(const Course& course, const Task& task) {
  const std::vector<Assignment>& assignments = course.syllabus.assignments;
  for (std::size_t i = 0; i < assignments.size(); ++i)
    for (const AssignedTask& assigned : assignments[i].tasks)
      if (needs_task(course, assigned.id, task)) return static_cast<int>(i) + 1;
  return assignments.empty() ? 0 : -1;
}

// The current assignment, then the later ones, and last what is left of earlier ones.
const TaskStanding* next_assigned(const std::vector<TaskStanding>& standings,
                                  const std::string& last_task) {
  int current = 0;
  for (const TaskStanding& one : standings) {
    if (one.task->id != last_task) continue;
    if (!one.is_done()) return &one;
    current = one.assignment;
  }
  const auto rank = [&](const TaskStanding& one) {
    return std::pair(one.assignment < current, one.assignment);
  };
  const TaskStanding* next = nullptr;
  for (const TaskStanding& one : standings)
    if (one.assignment > 0 && !one.is_done() && (next == nullptr || rank(one) < rank(*next)))
      next = &one;
  return next;
}

// The lowest comes first. `lab` is where the learner works.
int rank_as_next(const TaskStanding& one, const Lab* lab, bool is_of_earlier_lab) {
  if (!one.task->is_core) return one.lab == lab ? 3 : 5;
  if (!is_of_earlier_lab) return 1;
  return one.is_begun() ? 2 : 4;
}

}  // namespace

std::vector<TaskStanding> standing(const Course& course,
                                   const std::map<std::string, TestProgress>& tests) {
  std::vector<TaskStanding> standings;
  const std::set<std::string> given = tasks_given(course.root);
  for (const Lab& lab : course.labs) {
    const bool has_hidden = std::filesystem::exists(course.root / "grader/hidden" / lab.folder);
    for (const Task& task : lab.tasks) {
      TaskStanding one{&lab, &task};
      one.assignment = first_assignment_for(course, task);
      std::vector<TestProgress> judged;
      for (const Test* test : course.tests_of(task)) {
        if (!counts(*test, has_hidden) || course.syllabus.private_test(test->id)) continue;
        ++one.total;
        if (const auto found = tests.find(test->id); found != tests.end())
          judged.push_back(found->second);
      }
      settle_older_verdicts(course, lab, task, judged);
      count_verdicts(judged, one);
      one.is_given = given.contains(task.id) && one.tried == 0 && !one.is_stale;
      standings.push_back(one);
    }
  }
  return standings;
}

const TaskStanding* next_task(const std::vector<TaskStanding>& standings,
                              const std::string& last_task) {
  if (!standings.empty() && standings.front().assignment != 0)
    return next_assigned(standings, last_task);
  const Lab* lab = nullptr;  // who began with lab 03 goes on in lab 03
  for (const TaskStanding& one : standings)
    if (one.task->id == last_task) lab = one.lab;
  const TaskStanding* next = nullptr;
  int next_rank = 0;
  bool is_earlier = lab != nullptr;
  for (const TaskStanding& one : standings) {
    is_earlier = is_earlier && one.lab != lab;
    const int rank = one.task->id == last_task ? 0 : rank_as_next(one, lab, is_earlier);
    if (one.is_done() || (next != nullptr && next_rank <= rank)) continue;
    next = &one;
    next_rank = rank;
  }
  return next;
}

bool core_is_done(const std::vector<TaskStanding>& standings, const Lab& lab) {
  return std::all_of(standings.begin(), standings.end(), [&](const TaskStanding& one) {
    return one.lab != &lab || !one.task->is_core || one.is_done();
  });
}

}  // namespace grader
