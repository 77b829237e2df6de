// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/parts.hpp>
#include <grader/course/starters/task_files.hpp>
#include <grader/engine/build/overlay.hpp>
#include <grader/engine/judge/base.hpp>
#include <grader/engine/judge/done_tasks.hpp>

namespace grader {
namespace {

// Does the learner's `task` pass all its public tests?
bool is_done(const Course& course, const Request& request, const Task& task, FileStates& files,
             const Progress& progress) {
  if (has_stub(course, task)) return false;
  if (const auto known = known_outcome(course, request, task, files)) return *known;
  Request question = request;
  question.tests.clear();
  question.seed = 1;
  question.seeds = 0;
  question.timeout_s = 0;
  question.choices.clear();
  question.wants_trace = false;
  question.wants_event_log = false;
  question.keep_capsules = false;
  question.wants_variables = false;
  question.checks_library = false;
  question.is_being_edited = false;
  question.is_preview = false;
  question.tells_errors = false;
  for (const Test* test : course.tests_of(task))
    if (!test->is_hidden) question.tests.push_back(test);
  return judge(course, question, progress).exit == 0;
}

// A program may hold all of its lab's files, as those of lab 03 do. What the task has no use for is
// the reference's there: so no edit of a later task builds an earlier one again, or breaks it.
void add_later_tasks(const Course& course, const Request& request, const Task& task,
                     std::map<std::string, std::string>& trees) {
  const Lab& lab = course.lab_of(task);
  if (!has_solutions(course, lab)) return;
  for (const Task& other : lab.tasks) {
    const bool is_tested =
        !request.is_untrusted && std::ranges::count(task.also_tests, other.id) > 0;
    if (other.id != task.id)
      trees.emplace(other.id,
                    is_tested || request.own_tasks.contains(other.id) ? "labs" : "solutions");
  }
}

// A test of a whole system, as in lab 05, runs nearly all tasks of earlier labs, and not only those
// that its task names. What is still to do there is the reference's. Each file has its header in
// the overlay in any case: a compiler cache does not see a new header before an old one.
void add_earlier_labs(const Course& course, const Request& request, const Task& task,
                      std::map<std::string, std::string>& trees) {
  for (const Lab& lab : course.labs) {
    if (lab.id == course.lab_of(task).id) break;
    for (const Task& other : lab.tasks) {
      if (trees.contains(other.id)) continue;
      const bool is_lent = has_solutions(course, lab) && !request.own_tasks.contains(other.id) &&
                           (request.base == Base::solutions || has_stub(course, other));
      trees.emplace(other.id, is_lent ? "solutions" : "labs");
    }
  }
}

// Does the task rest on the learner's `used`? In a handout there is nothing else to rest on.
bool is_own(const Course& course, const Request& request, const Task& used, FileStates& files,
            const Progress& progress) {
  if (!has_solutions(course, course.lab_of(used))) return true;
  if (request.own_tasks.contains(used.id)) return true;
  return request.base == Base::automatic && is_done(course, request, used, files, progress);
}

void require_trees(const Course& course, const Request& request, const Task& task) {
  if (request.tree == Tree::solutions || request.base == Base::solutions)
    require_solutions(course, course.lab_of(task));
}

}  // namespace

Code code_for(const Request& request, const Task& task) {
  if (request.tree == Tree::solutions) return Code::solutions_on_solutions;
  // A learner's file may use more than its task does, and a submission may lack those files.
  if (request.is_untrusted && request.base == Base::solutions) return Code::labs_on_auto;
  // A project's program holds the other tasks of its lab, even if it uses none.
  if ((task.uses.empty() && !task.is_project) || request.base == Base::labs)
    return Code::labs_on_labs;
  return Code::labs_on_auto;
}

std::map<std::string, Code> choose_base(const Course& course, const Request& request,
                                        RunResult& run, FileStates& files,
                                        const Progress& progress) {
  std::map<std::string, Code> codes;
  std::map<std::string, std::string> trees;  // what each used task was found to be
  for (LabResult& lab : run.labs) {
    for (TaskResult& result : lab.tasks) {
      const Task& task = *course.task(result.id);
      require_trees(course, request, task);
      codes[task.id] = code_for(request, task);
      if (!task.uses.empty()) result.base = to_string(request.tree);
      if (codes[task.id] != Code::labs_on_auto) continue;
      std::map<std::string, std::string> chosen;
      for (const std::string& used : task.uses) {
        if (!trees.contains(used)) {
          const bool own = is_own(course, request, *course.task(used), files, progress);
          trees[used] = own ? "labs" : "solutions";
        }
        chosen[used] = trees[used];
        run.base[used] = trees[used];
        if (trees[used] == "solutions") result.base = "solutions";
      }
      add_later_tasks(course, request, task, chosen);
      add_earlier_labs(course, request, task, chosen);
      write_overlay(course, build_folder(course.root, request.sanitize), course.lab_of(task),
                    task.id, chosen);
    }
  }
  return codes;
}

}  // namespace grader
