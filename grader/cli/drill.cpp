// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade drill TASK: runs the learner's own tests against the task's known bugs.
#include <grader/cli/arguments.hpp>
#include <grader/cli/ask.hpp>
#include <grader/cli/own_run.hpp>
#include <grader/cli/progress.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/engine/drill/drill_report.hpp>
#include <grader/engine/drill/first_tests.hpp>

#include <algorithm>
#include <memory>

namespace grader {
namespace {

struct DrillOptions {
  std::string task;
  bool reveals = false;
  int jobs = 0;
};

int exit_code_of_drill(const DrillResult& result) {
  if (std::ranges::any_of(result.rejections, &Rejection::is_of_build)) return exit_build;
  return result.rejections.empty() ? exit_ok : exit_failed;
}

int drill_own_tests(const Context& context, const DrillOptions& options, const OwnRun& own) {
  // The task comes from own.course, the copy of the course that includes the learner's tests.
  const Task& task = own.course.task_of(*own.tests.front());
  Progress progress = progress_line(context);
  progress("drill-prepare", 0, 0, "");
  const KnownBugs bugs(own.course, task);
  const DrillResult result = drill(own.course, bugs, own.tests, options.jobs, progress);
  progress = nullptr;  // stops the progress line's timer
  clear_progress();
  std::string text = drill_text(task, bugs, result);
  if (!result.survivors.empty())
    text += options.reveals ? reveal_survivor(own.course, task, result)
                            : say("drill.ask-for-one", task.id) + "\n";
  deliver(text, "");
  return exit_code_of_drill(result);
}

void run_drill(Context& context, const DrillOptions& options) {
  // Mutants are written for the original course, so a teacher's changes are not loaded.
  const Course course = load_course(context.root);
  const Task& task = task_named(course, options.task);
  require_known_bugs(course, task);
  const OwnRun own(course, {}, {&task});
  os::become_subreaper();
  if (!own.tests.empty())
    context.exit_code = drill_own_tests(context, options, own);
  else if (own.mistakes.empty())
    deliver(offer_first_tests(course, task), "");
  fmt::print(stderr, "{}", own.mistakes);
  if (!own.mistakes.empty()) context.exit_code = exit_usage;
}

}  // namespace

void add_drill(Arguments& arguments, Context& context) {
  const auto options = std::make_shared<DrillOptions>();
  arguments.verb("drill", say("drill.about"))
      .operand("task", options->task, say("drill.task"), "TASK", true)
      .flag("--reveal", options->reveals, say("drill.reveal"))
      .option("--jobs,-j", options->jobs, say("run.jobs"))
      .example(say("drill.example"))
      .action([&context, options] { run_drill(context, *options); });
}

}  // namespace grader
