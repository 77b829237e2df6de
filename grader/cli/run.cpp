// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// run: build and judge what is asked for, and report.
#include <grader/cli/arguments.hpp>
#include <grader/cli/choices.hpp>
#include <grader/cli/context.hpp>
#include <grader/cli/own_run.hpp>
#include <grader/cli/progress.hpp>
#include <grader/cli/recheck.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/selection.hpp>
#include <grader/engine/judge/diagnosis.hpp>
#include <grader/engine/judge/judge_submission.hpp>
#include <grader/engine/os/bubblewrap.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/teacher/teacher.hpp>
#include <grader/engine/tools/doctor.hpp>
#include <grader/gradebook/progress.hpp>
#include <grader/report/formats/report.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <map>
#include <memory>

namespace grader {
namespace {

enum class Mode { learn, judge, container };
const std::map<std::string, Mode> judging_modes = {
    {"learn", Mode::learn}, {"judge", Mode::judge}, {"container", Mode::container}};

struct RunOptions {
  std::vector<std::string> what;
  Request request;
  Mode mode = Mode::learn;
  std::string submission;
  int time_limit_s = 0;
  bool public_only = false;
  bool verbose = false;
  bool lists_all = false;
  bool is_checked = false;
  bool reveals = false;
  Format format = Format::text;
  std::string out;
};

const std::map<std::string, Format> formats = {
    {"text", Format::text},         {"json", Format::json},
    {"junit", Format::junit},       {"gradescope", Format::gradescope},
    {"exercism", Format::exercism}, {"github", Format::github},
    {"autolab", Format::autolab}};

template <class Value>
void add_choice(Verb& verb, const char* name, Value& value,
                const std::map<std::string, Value>& choices, const char* about) {
  std::vector<std::string> words;
  for (const auto& [word, ignored] : choices) words.push_back(word);
  verb.choice(name, words, [&](const std::string& word) { value = choices.at(word); }, say(about));
}

void check_mode(const RunOptions& options) {
  const Request& request = options.request;
  if (options.mode == Mode::learn && !options.submission.empty())
    throw UsageError(say("run.no-judge"));
  if (options.mode == Mode::learn && options.time_limit_s > 0)
    throw UsageError(say("run.no-judge-limit"));
  if (options.reveals && (options.mode != Mode::judge || options.format != Format::text))
    throw UsageError(say("teacher.reveal-alone"));
  if (options.mode == Mode::learn) return;
  if (options.submission.empty()) throw UsageError(say("run.no-submission"));
  if (request.tree != Tree::labs || request.base != Base::automatic)
    throw UsageError(say("run.judge-base"));
}

// There is no weaker way to judge what nobody trusts, unless it is asked for: then this machine is
// a container that does nothing else.
bool can_judge(Context& context, Mode mode) {
  if (mode != Mode::container) return has_sandbox(context);
  os::trust_container();
  return true;
}

bool is_for_platform(Format format) {
  return format != Format::text && format != Format::json && format != Format::junit;
}

void report_run(Context& context, const RunOptions& options, const RunResult& result) {
  const bool is_shown = options.out.empty() && context.is_terminal();
  ReportOptions style{context.use_color() && options.out.empty(), options.verbose,
                      context.columns(), !is_shown};
  style.screen_rows = context.rows();
  style.lists_all = options.lists_all;
  context.exit_code = result.exit;
  if (result.exit != exit_fault || !is_for_platform(options.format))
    return deliver(write_report(options.format, result, context.course(), style), options.out);
  // A platform takes any report for a grade, also one that an earlier run has left.
  std::error_code absent;
  if (std::filesystem::is_regular_file(options.out, absent))
    std::filesystem::remove(options.out, absent);
  fmt::print(stderr, "{}{}\n", write_report(Format::text, result, context.course(), style),
             say("run.not-judged"));
}

void judge_stranger(Context& context, const RunOptions& options) {
  if (!can_judge(context, options.mode)) return;
  const auto report_and_exit = [&](const RunResult& so_far) {
    try {
      report_run(context, options, so_far);
    } catch (const std::exception& error) {
      fmt::print(stderr, "{}\n", error.what());
      context.exit_code = exit_fault;
    }
    std::_Exit(context.exit_code);  // compilers and tests end with their parent
  };
  const JudgedSubmission judged =
      judge_submission(context.course(), options.request, options.submission,
                       progress_line(context), {options.time_limit_s, report_and_exit});
  clear_progress();
  if (options.reveals)
    for (const auto& [test, report] : hidden_failures(context.course(), judged.run))
      fmt::print("{}", report);
  report_run(context, options, judged.run);
}

// The tasks that the words name as a whole, and not by one of their tests.
std::vector<const Task*> whole_tasks(const Course& course, std::vector<std::string> words) {
  std::vector<const Task*> tasks;
  const auto is_no_whole = [&](const std::string& word) {
    const std::vector<std::string> ids = ids_meant(course, word);
    return ids.empty() || course.test(ids.front()) != nullptr;
  };
  if (std::erase_if(words, is_no_whole) > 0 && words.empty()) return tasks;
  for (const Test* test : select(course, words, true))
    if (tasks.empty() || tasks.back()->id != test->task) tasks.push_back(&course.task_of(*test));
  return tasks;
}

// Returns the exit code of the own tests alone. Nothing of them is recorded.
int run_own_tests(Context& context, const RunOptions& options, const OwnRun& own) {
  int exit_code = exit_ok;
  if (!own.tests.empty()) {
    Request request = options.request;
    request.tests = own.tests;
    RunResult result = judge(own.course, request, progress_line(context));
    check_library_use(own.course, request, result, progress_line(context), options.is_checked);
    clear_progress();
    const ReportOptions style{context.use_color(), options.verbose, context.columns(),
                              !context.is_terminal()};
    deliver(text_report(result, own.course, style), "");
    recheck_after_report(context, own.course, request, result, options.is_checked);
    exit_code = result.exit;
  }
  fmt::print(stderr, "{}", own.mistakes);
  return own.mistakes.empty() ? exit_code : exit_usage;
}

void tell_private_tests(const Course& course, const Request& request) {
  for (const PrivateTest& added : course.syllabus.tests)
    if (!added.file.empty() && std::ranges::count(request.tests, added.id, &Test::id) > 0)
      fmt::print(stderr, "{}\n", say("teacher.test-skipped", added.id));
}

void run_course_tests(Context& context, RunOptions& options,
                      const std::function<void(const RunResult&)>& before_report = {}) {
  const Course& course = context.course();
  context.choose_points(options.what, options.format == Format::gradescope ||
                                          options.format == Format::autolab ||
                                          options.format == Format::github);
  options.request.tests = select(course, options.what, options.public_only);
  if (options.mode != Mode::learn) return judge_stranger(context, options);
  const Fingerprints files = fingerprints(course, options.request.tests);
  Request request = options.request;
  request.tells_errors = options.format == Format::text;
  RunResult result = judge(course, request, progress_line(context));
  if (options.format == Format::text || options.is_checked)
    check_library_use(course, options.request, result, progress_line(context), options.is_checked);
  clear_progress();
  if (before_report) before_report(result);
  report_run(context, options, result);
  tell_private_tests(course, options.request);
  const std::string notice = record_run(course.root, result, files);
  if (!notice.empty()) fmt::print(stderr, "{}\n", notice);
  if (options.format == Format::text && options.out.empty())
    recheck_after_report(context, course, options.request, result, options.is_checked);
}

void run(Context& context, RunOptions& options) {
  if (options.mode != Mode::learn || options.format != Format::text) keep_to_english();
  check_mode(options);
  require_format(options.format);
  os::become_subreaper();
  const std::vector<std::string> own_words = take_own_words(options.what);
  if (options.mode != Mode::learn || options.format != Format::text || !options.out.empty()) {
    if (!own_words.empty()) throw UsageError(say("mine.text-only"));
    return run_course_tests(context, options);
  }
  const Course& course = context.course();
  if (options.what.empty() && !own_words.empty()) {
    context.exit_code = run_own_tests(context, options, OwnRun(course, own_words, {}));
    return;
  }
  const OwnRun own(course, own_words, whole_tasks(course, options.what));
  // In a terminal, a failure of the course's tests comes last, so that it stays on the screen.
  const auto are_own_first = [&](int exit_code) {
    return exit_code == exit_failed && context.is_terminal();
  };
  run_course_tests(context, options, [&](const RunResult& result) {
    if (are_own_first(result.exit)) run_own_tests(context, options, own);
  });
  if (are_own_first(context.exit_code)) return;
  if (context.exit_code > exit_failed) return;  // they would repeat the compiler's error
  const int own_exit_code = run_own_tests(context, options, own);
  if (context.exit_code == exit_ok && !own_words.empty()) context.exit_code = own_exit_code;
}

}  // namespace

bool has_sandbox(Context& context) {
  const Diagnosis sandbox = examine_sandbox(context.root);
  if (sandbox.health == Health::pass) return true;
  fmt::print(stderr, "{}{}\n", sandbox.sentence,
             sandbox.remedy.empty() ? "" : " " + say("doctor.remedy", sandbox.remedy));
  context.exit_code = exit_unavailable;
  return false;
}

void add_run(Arguments& arguments, Context& context) {
  const auto options = std::make_shared<RunOptions>();
  Verb verb = arguments.verb("run", say("run.about"));
  verb.example(say("run.example")).operand("what", options->what, say("run.what"), "[WHAT...]");
  add_tree_choice(verb, options->request.tree);
  add_base_choice(verb, options->request.base);
  add_sanitize_choice(verb, options->request.sanitize);
  add_choice(verb, "--format", options->format, formats, "run.format");
  add_choice(verb, "--mode", options->mode, judging_modes, "run.mode");
  verb.flag("--public-only", options->public_only, say("run.public-only"))
      .flag("--verbose,-v", options->verbose, say("run.verbose"))
      .flag("--list", options->lists_all, say("run.list"))
      .flag("--checked", options->is_checked, say("checked.option"))
      .flag("--reveal", options->reveals, say("teacher.reveal"))
      .option("--seed", options->request.seed, say("run.seed"))
      .option("--seeds", options->request.seeds, say("run.seeds"))
      .option("--jobs,-j", options->request.jobs, say("run.jobs"))
      .option("--timeout", options->request.timeout_s, say("run.timeout"))
      .path("--out,-o", options->out, say("run.out"))
      .path("--submission", options->submission, say("run.submission"))
      .option("--time-limit", options->time_limit_s, say("run.time-limit"))
      .action([&context, options] { run(context, *options); });
}

}  // namespace grader
