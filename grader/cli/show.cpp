// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade show: a run of one test as a page, or as numbered steps.
#include <grader/cli/arguments.hpp>
#include <grader/cli/choices.hpp>
#include <grader/cli/context.hpp>
#include <grader/cli/progress.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/capsules.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/report/capsules/kept_test.hpp>
#include <grader/report/drawings/drawing.hpp>
#include <grader/report/drawings/idle_steps.hpp>
#include <grader/report/drawings/show.hpp>
#include <grader/report/drawings/sim_drawing.hpp>
#include <grader/report/formats/report.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/step_command.hpp>
#include <grader/report/terminal/focus.hpp>
#include <grader/report/translated.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <optional>

namespace grader {
namespace {

struct ShowOptions {
  std::string what;
  Request request;
  bool wants_text = false;
  bool wants_all = false;
  bool wants_script = false;
  bool wants_shiviz = false;
};

struct ShownRun {
  Capsule capsule;
  std::string event_log;
  std::string state = {};  // what the test's fixtures noted, which no capsule holds
};

const Test& runnable_test(const Course& course, const std::string& id, Tree tree) {
  const Test* const test = course.test(id);
  if (test == nullptr) {
    const auto tests = select(course, {id}, false);  // an unknown word ends here
    throw UsageError(say("show.one-test", id, tests.front()->task));
  }
  if (test->is_hidden && tree == Tree::labs)
    throw UsageError(say("show.hidden", id, test->sibling));
  return *test;
}

// The failing public test to draw for a task. Simulated and explored tests have the best drawings,
// so only those run if the task has any.
std::string failing_test_of(Context& context, const Task& task, Request request) {
  const Course& course = context.course();
  request.tests = select(course, {task.id}, true);
  const auto is_plain = [](const Test* test) {
    return test->flavour != Flavour::sim && test->flavour != Flavour::explore;
  };
  if (!std::ranges::all_of(request.tests, is_plain)) std::erase_if(request.tests, is_plain);
  request.keep_capsules = false;
  os::become_subreaper();
  const RunResult run = judge(course, request, progress_line(context));
  clear_progress();
  if (const TestResult* const failure = most_direct_failure(run)) return failure->id;
  if (const auto open = open_tests(run); !open.empty()) return open.front()->id;  // a stub
  throw UsageError(say("show.none-fails", task.id, request.tests.front()->id));
}

std::string state_of(const TestResult& test) {
  if (test.verdict != Verdict::wrong || !test.failure || test.failure->detail.empty()) return "";
  std::string text = "\n" + say("report.detail") + "\n";
  for (const std::string& line : lines_of(printable(test.failure->detail)))
    text += "  | " + line + "\n";
  return text;
}

// Judges the test; nothing if it did not come to run, and then says why.
std::optional<ShownRun> judge_test(Context& context, ShowOptions& options) {
  const Course& course = context.course();
  options.request.tests = {&runnable_test(course, options.what, options.request.tree)};
  options.request.keep_capsules = false;
  options.request.wants_trace = true;
  options.request.wants_event_log = options.wants_all;
  os::become_subreaper();
  const RunResult run = judge(course, options.request, progress_line(context));
  clear_progress();
  const TestResult& test = run.labs.front().tasks.front().tests.front();
  const Verdict verdict = test.verdict;
  const bool has_run = verdict != Verdict::build && verdict != Verdict::refused &&
                       verdict != Verdict::grader_error && verdict != Verdict::skipped;
  if (has_run)
    return ShownRun{capsule_of(course, options.request, run), test.event_log, state_of(test)};
  deliver(write_report(Format::text, run, course,
                       {context.use_color(), false, context.columns(), !context.is_terminal()}),
          "");
  context.exit_code = run.exit;
  return std::nullopt;
}

// A capsule holds an excerpt. For all events, its run is played again.
std::optional<ShownRun> open_capsule(Context& context, ShowOptions& options) {
  const Capsule stored = read_capsule(read_text(options.what));
  if (!options.wants_all || !is_simulated(stored) || stored.test == live_capsule_test)
    return ShownRun{stored, ""};
  context.admit_own_test(stored.test);
  options.what = stored.test;
  options.request = request_for(context.course(), stored);
  std::optional<ShownRun> again = judge_test(context, options);
  if (again && again->capsule.code_sha != stored.code_sha)
    fmt::print(stderr, "{}\n", say("replay.other-code"));
  return again;
}

// Alone, the text of an assertion would read as if it were what happened.
void spell_out_failure(Capsule& capsule) {
  for (CapsuleEvent& event : capsule.events)
    if (event.kind == "fail" && capsule.message.ends_with(event.text)) event.text = capsule.message;
}

void show(Context& context, ShowOptions& options) {
  if (options.wants_all && (options.wants_script || options.wants_shiviz))
    throw UsageError(say("show.all-alone"));
  if (options.wants_script || options.wants_shiviz) keep_to_english();
  context.admit_own_test(options.what);
  const Course& course = context.course();
  const std::filesystem::path file = options.what;
  const bool is_file =
      course.test(options.what) == nullptr && std::filesystem::is_regular_file(file);
  if (const Task* const task = course.task(options.what); task != nullptr && !is_file)
    options.what = failing_test_of(context, *task, options.request);
  auto run = is_file ? open_capsule(context, options) : judge_test(context, options);
  if (!run) return;
  Capsule& capsule = run->capsule;
  if (options.wants_script) context.admit_own_test(capsule.test);
  if (options.wants_script) return deliver(kept_test(capsule, course), "");
  if (options.wants_shiviz) return deliver(shiviz_log(capsule), "");
  if (!options.wants_all) drop_idle_steps(capsule);
  place_failure(capsule.events);
  spell_out_failure(capsule);
  capsule = translated(capsule);
  if (options.wants_all && run->event_log.empty() && !is_simulated(capsule))
    fmt::print(stderr, "{}\n", say("show.not-simulated", capsule.test));
  if (options.wants_text || options.wants_all)
    return deliver(show_text(capsule, course, run->event_log) + run->state, "");
  const bool is_known = course.test(capsule.test) != nullptr;  // its id becomes a file's name
  const auto page = std::filesystem::path(".grader") / "show" /
                    ((is_known ? capsule.test : std::string("capsule")) + ".html");
  write_text(context.root / page, show_page(capsule, course));
  const bool has_drawing = is_simulated(capsule) || !draw(capsule).lanes.empty();
  fmt::print("{}\n", say(has_drawing ? "show.written" : "show.no-drawing", capsule.test,
                         capsule.verdict, (context.root / page).string()));
  fmt::print("{}", run->state);
  if (const std::string step = step_command(capsule, course); !step.empty())
    fmt::print("{}\n", say("step.offer", step));
}

}  // namespace

void add_show(Arguments& arguments, Context& context) {
  const auto options = std::make_shared<ShowOptions>();
  Verb verb = arguments.verb("show", say("show.about"));
  verb.example(say("show.example")).operand("what", options->what, say("show.what"), "WHAT", true);
  add_tree_choice(verb, options->request.tree);
  add_base_choice(verb, options->request.base);
  add_sanitize_choice(verb, options->request.sanitize);
  verb.option("--seed", options->request.seed, say("run.seed"))
      .flag("--text", options->wants_text, say("show.text"))
      .flag("--all", options->wants_all, say("show.all"))
      .flag("--script", options->wants_script, say("show.script"))
      .flag("--shiviz", options->wants_shiviz, say("show.shiviz"))
      .action([&context, options] { show(context, *options); });
}

}  // namespace grader
