// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade step: serves the game "You Are the Scheduler". Given a test, it serves the same page for
// stepping through the threads of that test.
#include <grader/cli/progress.hpp>
#include <grader/cli/step.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/selection.hpp>
#include <grader/course/starters/own_tests.hpp>
#include <grader/course/translation.hpp>
#include <grader/engine/build/test_programs.hpp>
#include <grader/engine/judge/base.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/report/formats/report.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/told.hpp>
#include <grader/workshop/scheduler.hpp>
#include <grader/workshop/stepped_test.hpp>

#include <algorithm>

namespace grader {
namespace {

const Test& steppable_test(Course& course, const std::string& id) {
  if (is_own_id(id)) {
    for (const OwnTestMistake& mistake : add_own_tests(course))
      if (id.starts_with(mistake.task) && course.test(id) == nullptr)
        throw UsageError(one_line(mistake.sentence));
    if (course.test(id) == nullptr) throw UsageError(say("mine.unknown", id));
  }
  const Test* test = course.test(id);
  if (test == nullptr) {
    const auto tests = select(course, {id}, false);  // throws for an unknown id
    const auto explored = std::ranges::find(tests, Flavour::explore, &Test::flavour);
    if (explored != tests.end()) throw UsageError(say("step.one-test", id, (*explored)->id));
    test = tests.front();
  }
  if (test->is_hidden) throw UsageError(say("step.hidden", id, test->sibling));
  if (test->flavour == Flavour::explore) return *test;
  if (test->task == "3j") throw UsageError(say("step.raft", id, id));
  if (test->task.starts_with('3') && test->flavour != Flavour::sim)
    throw UsageError(say("step.raft", id, test->task < "3j" ? test->task : "3i"));
  const bool has_debugger = test->flavour != Flavour::sim && test->flavour != Flavour::compile;
  throw UsageError(say(has_debugger ? "step.debug" : "step.show", id, test->id));
}

// Runs the test first. That builds its program, and finds a failing schedule if the user gave none.
int step_test(Context& context, StepWords& words) {
  Course course = load_course(context.root);
  const Test& test = steppable_test(course, words.test);
  if (!words.schedule.empty() && !workshop::is_schedule(words.schedule))
    throw UsageError(say("step.bad-schedule", test.id));
  Request& request = words.request;
  request.tests = {&test};
  request.choices = words.schedule;
  request.keep_capsules = false;
  os::become_subreaper();
  const RunResult run = judge(course, request, progress_line(context));
  clear_progress();
  const TestResult& result = run.labs.front().tasks.front().tests.front();
  const Verdict verdict = result.verdict;
  if (verdict == Verdict::build || verdict == Verdict::refused ||
      (verdict != Verdict::pass && !is_red(verdict))) {
    const ReportOptions options{context.use_color(), false, context.columns(),
                                !context.is_terminal()};
    deliver(text_report(run, course, options), "");
    return std::max(run.exit, exit_failed);
  }
  const Task& task = course.task_of(test);
  const std::string name = program_name(course.lab_of(task), test, code_for(request, task));
  const auto program = build_folder(course.root, request.sanitize) / "bin" / name;
  return workshop::serve_test(course,
                              {.id = test.id,
                               .title = result.title,
                               .program = std::filesystem::canonical(program),
                               .seed = request.seed,
                               .schedule = words.schedule.empty() ? result.choices : words.schedule,
                               .has_failed = is_red(verdict),
                               .shows_solutions = request.tree == Tree::solutions,
                               .port = words.port});
}

}  // namespace

int run_step(const std::filesystem::path& root, StepWords& words) {
  Context context;
  context.root = root;
  if (!words.export_folder.empty() && !words.test.empty())
    throw UsageError(say("step.export-alone"));
  if (!words.test.empty()) return step_test(context, words);
  if (!words.export_folder.empty()) workshop::require_export_folder(words.export_folder);
  const workshop::GameFiles files = workshop::scheduler_game(root, progress_line(context));
  clear_progress();
  if (words.export_folder.empty()) return workshop::serve_scheduler(files, words.port);
  workshop::export_game(files, words.export_folder);
  fmt::print("{}\n", say("step.exported", words.export_folder));
  return exit_ok;
}

}  // namespace grader
