// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade next: judges the learner's tree task by task up to the first test that does not pass,
// and shows that one alone, in full.
#include <grader/cli/arguments.hpp>
#include <grader/cli/ask.hpp>
#include <grader/cli/evening.hpp>
#include <grader/cli/progress.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/parts.hpp>
#include <grader/engine/judge/diagnosis.hpp>
#include <grader/engine/judge/engine.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/gradebook/standing.hpp>
#include <grader/report/formats/report.hpp>
#include <grader/report/races.hpp>
#include <grader/report/terminal/focus.hpp>
#include <grader/report/told.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace grader {

namespace {

RunResult judge_tests(Context& context, std::vector<const Test*> tests, bool stops_early) {
  Request request;
  request.tests = std::move(tests);
  request.tells_errors = true;
  request.stops_early = stops_early;
  const Fingerprints files = fingerprints(context.course(), request.tests);
  RunResult run = judge(context.course(), request, progress_line(context));
  check_library_use(context.course(), request, run, progress_line(context));
  clear_progress();
  const std::string notice = record_run(context.root, run, files);
  if (!notice.empty()) fmt::print(stderr, "{}\n", notice);
  return run;
}

// In portions, each twice as large as the one before: with an endless loop in the first test nobody
// waits for the other fifty, and a green task costs few starts more. Returns the portion that holds
// the first test that is open, or the last one.
RunResult judge_task(Context& context, const Task& task) {
  const std::vector<const Test*> tests = context.course().tests_of(task);
  RunResult run;
  for (std::size_t begin = 0, size = 2; begin < tests.size(); begin += size, size *= 2) {
    const std::size_t end = std::min(tests.size(), begin + size);
    const auto at = [&](std::size_t i) { return tests.begin() + static_cast<std::ptrdiff_t>(i); };
    run = judge_tests(context, {at(begin), at(end)}, true);
    if (!open_tests(run).empty()) break;
  }
  return run;
}

using Words = std::vector<std::string>;

bool is_among(const Words& words, const std::string& word) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

// The tasks that the words name, by lab, task or test; none where there are no words.
Words tasks_named(const Course& course, const Words& words) {
  Words tasks;
  if (words.empty()) return tasks;
  for (const Test* test : select(course, words, false))
    if (!is_among(tasks, test->task)) tasks.push_back(test->task);
  return tasks;
}

// Among `wanted`; among all where that is empty. Says so if it is in another lab than the last one.
const Task* task_to_judge(const Course& course, const Words& wanted, const Words& done) {
  LearnerProgress progress(course.root);
  auto standings = standing(course, progress.tests());
  for (TaskStanding& one : standings)  // they stay in the list: the last task names the lab
    if ((!wanted.empty() && !is_among(wanted, one.task->id)) || is_among(done, one.task->id))
      one.is_given = true;
  const std::string last = done.empty() ? progress.last_task() : done.back();
  const TaskStanding* next = next_task(standings, last);
  if (next == nullptr) return nullptr;
  const Task* const left = course.task(last);
  if (wanted.empty() && left != nullptr && &course.lab_of(*left) != next->lab)
    fmt::print("{}\n", say("next.other-lab", course.lab_of(*left).id, next->lab->id));
  return next->task;
}

// Returns false iff all tests of the run pass.
bool report_first_open(Context& context, const RunResult& run) {
  const auto open = open_tests(run);
  if (open.empty()) return false;
  ReportOptions options{context.use_color(), false, context.columns(), !context.is_terminal()};
  options.has_totals = false;
  const TestResult& shown =
      is_red(open.front()->verdict) ? *most_direct_failure(run) : *open.front();
  fmt::print("{}", text_report(only_test(run, shown.id), context.course(), options));
  if (shown.verdict == Verdict::not_implemented)
    fmt::print("{}\n", say("explain.chapter", context.course().task(shown.task)->chapter));
  for (const TaskStanding& one : standing(context.course(), LearnerProgress(context.root).tests()))
    if (one.task->id == shown.task)
      fmt::print("{}\n", say(one.is_stale ? "next.progress-stale" : "next.progress", shown.task,
                             one.passed, one.total));
  context.exit_code = run.exit;
  return true;
}

void next(Context& context, const Words& words) {
  const Course& course = context.course();
  const Words wanted = tasks_named(course, words);  // an unknown word ends here
  os::become_subreaper();
  if (const Lab* const lab = evening_lab(course); lab != nullptr && words.empty()) {
    const RunResult run = judge_tests(context, evening_tests(course, *lab), false);
    context.exit_code = is_path_done(course, *lab) ? 0 : run.exit;  // the bonus is optional
    return fmt::print("{}", evening_report(context, *lab, run, 0));
  }
  Words done;  // in this call: what passed is not judged again
  while (const Task* task = task_to_judge(course, wanted, done)) {
    greet_at_home(course, *task);
    if (report_first_open(context, judge_task(context, *task))) return;
    done.push_back(task->id);
    fmt::print("{}\n", say("next.task-done", task->id, task->title));
    if (has_threads(course, *task)) fmt::print("{}\n", say("report.races", task->id));
  }
  fmt::print("{}\n", after_last_task(course, words));
}

}  // namespace

void add_next(Arguments& arguments, Context& context) {
  const auto wanted = std::make_shared<Words>();
  arguments.verb("next", say("next.about"))
      .example(say("next.example"))
      .operand("what", *wanted, say("next.what"), "[WHAT]")
      .action([&context, wanted] { next(context, *wanted); });
}

}  // namespace grader
