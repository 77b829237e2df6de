// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/sources.hpp>
#include <grader/engine/build/build.hpp>
#include <grader/engine/build/preview_build.hpp>
#include <grader/engine/judge/base.hpp>
#include <grader/engine/judge/blame.hpp>
#include <grader/engine/judge/capsules.hpp>
#include <grader/engine/judge/diagnosis.hpp>
#include <grader/engine/judge/done_tasks.hpp>
#include <grader/engine/judge/enclosed_build.hpp>
#include <grader/engine/judge/engine.hpp>
#include <grader/engine/judge/intake.hpp>
#include <grader/engine/judge/miscompiles.hpp>
#include <grader/engine/judge/misconceptions.hpp>
#include <grader/engine/judge/run_built.hpp>
#include <grader/engine/judge/score.hpp>
#include <grader/engine/judge/step_commands.hpp>
#include <grader/engine/judge/symbol_gate.hpp>
#include <grader/report/terminal/focus.hpp>
#include <grader/report/told.hpp>

#include <algorithm>
#include <chrono>
#include <deque>
#include <set>

namespace grader {
namespace {

using Clock = std::chrono::steady_clock;

std::int64_t ms_since(Clock::time_point start) {
  return std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - start).count();
}

std::string why_skipped(const Test& test, Sanitize sanitize) {
  const auto& modes = test.modes;
  const bool is_plain =
      std::find(modes.begin(), modes.end(), to_string(Sanitize::none)) != modes.end();
  return is_plain ? say("engine.skipped-plain", to_string(sanitize))
                  : say("engine.skipped", modes.front());
}

// An empty result for every test asked for, in manifest order.
RunResult make_run(const Course& course, const Request& request) {
  RunResult run;
  run.mode = request.is_untrusted ? "judge" : "learn";
  run.sanitize = to_string(request.sanitize);
  run.tree = to_string(request.tree);
  run.asked_base = to_string(request.base);
  run.seed = request.seed;
  SourceTests sources;  // of the last task
  for (const Test* test : request.tests) {
    const Task& task = course.task_of(*test);
    const Lab& lab = course.lab_of(task);
    if (run.labs.empty() || run.labs.back().id != lab.id) {
      run.labs.emplace_back();
      run.labs.back().id = lab.id;
      run.labs.back().title = lab.title;
    }
    auto& tasks = run.labs.back().tasks;
    if (tasks.empty() || tasks.back().id != task.id) {
      tasks.emplace_back();
      tasks.back().id = task.id;
      tasks.back().title = task.title;
      tasks.back().is_core = task.is_core;
      sources = scan_task_tests(course, task);
    }
    TestResult result;
    result.id = test->id;
    result.task = test->task;
    if (const SourceTest* const source = sources.find(test->id)) result.title = source->title;
    result.visibility = test->is_hidden ? Visibility::hidden : Visibility::open;
    result.rule = test->rule;
    result.seed = request.seed;
    tasks.back().tests.push_back(std::move(result));
  }
  return run;
}

// The programs that hold the tests, each with the results it is to fill in.
std::deque<Program> make_programs(const Course& course, const Request& request, RunResult& run,
                                  const std::map<std::string, Code>& codes) {
  std::deque<Program> programs;
  std::map<std::string, Program*> by_target;
  for (LabResult& lab : run.labs) {
    for (TaskResult& task : lab.tasks) {
      for (TestResult& result : task.tests) {
        if (result.verdict == Verdict::refused) continue;
        const Test& test = *course.test(result.id);
        const bool is_here = is_test_here(course, test);
        if (!is_here || !is_judged_here(test, request.sanitize)) {
          result.verdict = Verdict::skipped;
          result.message =
              is_here ? why_skipped(test, request.sanitize) : say("engine.skipped-absent");
          continue;
        }
        const Code code = codes.at(task.id);
        const std::string target = program_name(*course.lab(lab.id), test, code);
        Program*& program = by_target[target];
        if (program == nullptr) {
          program = &programs.emplace_back();
          program->target = target;
          program->code = code;
        }
        program->tests.push_back(&test);
        program->results.push_back(&result);
      }
    }
  }
  return programs;
}

BuildResult build_for(const Course& course, const Request& request, std::deque<Program>& programs,
                      FileStates& files, const Progress& progress) {
  TestBuild options;
  options.sanitize = request.sanitize;
  options.jobs = job_count(request);
  options.wants_variables = request.wants_variables;
  options.checks_library = request.checks_library;
  options.kept_since = request.kept_since;
  options.is_repeated = request.is_being_edited && request.tree == Tree::labs &&
                        request.tests.front()->task == request.tests.back()->task;
  if (request.is_untrusted) return build_enclosed(course, options, programs, progress);
  options.tells_errors = request.tells_errors;
  options.given_files = &files;
  options.takes_cheapest = request.tree == Tree::labs &&
                           request.tests.front()->task == request.tests.back()->task &&
                           (request.stops_early || request.tells_errors);
  const std::vector<WantedTest> wanted = wanted_by(programs);
  if (request.is_preview) return build_preview(course, wanted, options, request.saved, progress);
  return build_tests(course, wanted, options, progress);
}

// Returns the programs that are left for a later round.
std::deque<Program> build_round(const Course& course, const Request& request,
                                std::deque<Program>& programs, FileStates& files,
                                const Progress& progress) {
  const BuildResult built = build_for(course, request, programs, files, progress);
  if (!built.is_configured) {
    for (Program& program : programs) blame_machine(built.trouble, built.output, program);
    programs.clear();
    return {};
  }
  std::deque<Program> later = take_left_out(built, programs);
  take_built(built, programs);
  for (Program& program : programs) {
    if (program.built.is_ok && request.is_untrusted)
      refuse_symbols(course, program, !request.own_tasks.empty());
    if (program.built.is_ok || program.results.front()->verdict == Verdict::refused) continue;
    if (program.built.trouble.empty())
      blame_build(course, request.tree, program);
    else
      blame_machine(program.built.trouble, program.built.output, program);
  }
  return later;
}

// Do the verdicts so far tell the learner what to do next? A stub does not if an earlier test is
// still to come, since that test may stop at the stub of an earlier step.
bool tells_what_to_do(const RunResult& run, const std::set<std::string>& waiting) {
  bool is_after_gap = false;
  for (const TestResult* test : open_tests(run)) {
    if (test->visibility == Visibility::hidden) continue;
    if (!waiting.contains(test->id)) return is_red(test->verdict) || !is_after_gap;
    is_after_gap = true;
  }
  return false;
}

// Names a test that has failed already, in place of any later error, while the build goes on.
Progress with_failure_of(const RunResult& run, const Progress& progress) {
  const auto open = open_tests(run);
  const auto failed = std::ranges::find_if(open, is_red, &TestResult::verdict);
  if (failed == open.end()) return progress;
  return [&progress, id = (*failed)->id](std::string_view stage, int done, int total,
                                         std::string_view what) {
    if (stage == "build" && total > 0) progress("build-after-failure", done, total, id);
    if (stage != "build" && stage != "error") progress(stage, done, total, what);
  };
}

// Returns the ids of the tests that were left out.
std::set<std::string> build_and_run(const Course& course, const Request& request,
                                    std::deque<Program> programs, FileStates& files, RunResult& run,
                                    const Progress& progress) {
  Hangs hangs;
  std::set<std::string> left_out;
  while (!programs.empty()) {
    const auto build_start = Clock::now();
    std::deque<Program> later =
        build_round(course, request, programs, files, with_failure_of(run, progress));
    run.build_ms += ms_since(build_start);
    const auto run_start = Clock::now();
    if (request.is_preview)
      left_out.merge(run_until_failure(course, request, programs, hangs, progress));
    else
      run_built(course, request, programs, hangs, progress);
    run.run_ms += ms_since(run_start);
    for (const Program& program : programs) attach_warnings(course, program);
    programs = std::move(later);
    std::set<std::string> waiting = left_out;
    for (const WantedTest& wanted : wanted_by(programs)) waiting.insert(wanted.test->id);
    if (request.stops_early && tells_what_to_do(run, waiting)) return waiting;
  }
  return left_out;
}

void finish(const Course& course, RunResult& run) {
  score(course, run);
  run.exit = exit_code_for(course, run);
}

RunResult refuse_all(const Course& course, const Request& request) {
  RunResult run = make_run(course, request);
  for (LabResult& lab : run.labs)
    for (TaskResult& task : lab.tasks)
      for (TestResult& test : task.tests) {
        test.verdict = Verdict::refused;
        test.message = request.refusal;
      }
  finish(course, run);
  return run;
}

}  // namespace

bool is_judged_here(const Test& test, Sanitize sanitize) {
  const auto& modes = test.modes;
  return modes.empty() || std::find(modes.begin(), modes.end(), to_string(sanitize)) != modes.end();
}

RunResult judge(const Course& course, const Request& request, const Progress& progress) {
  const InEnglish stored;
  if (!request.refusal.empty()) return refuse_all(course, request);
  RunResult run = make_run(course, request);
  if (request.tree == Tree::labs) take_in(course, run);
  FileStates files;
  const TaskStates states = task_states(course, request, files);
  const auto build_start = Clock::now();
  Request of_base = request;  // an earlier task is judged whole, so that its outcome is kept
  of_base.stops_early = false;
  const std::map<std::string, Code> codes = choose_base(course, of_base, run, files, progress);
  refuse(course, request.tree, run);
  run.build_ms = ms_since(build_start);
  const std::set<std::string> left_out = build_and_run(
      course, request, make_programs(course, request, run, codes), files, run, progress);
  for (LabResult& lab : run.labs)
    for (TaskResult& task : lab.tasks)
      std::erase_if(task.tests, [&](const TestResult& test) { return left_out.contains(test.id); });
  complete_step_commands(run);
  const bool are_own = !request.tests.empty() && request.tests.front()->is_own();
  if (request.tree == Tree::labs && !are_own) {
    blame_redefinitions(course, run);
    name_misconceptions(course, run);
    note_miscompiles(course, run);
  }
  if (!are_own) note_outcomes(course, request, states, run);
  if (request.keep_capsules && !request.is_preview) keep_capsules(course, request, run);
  finish(course, run);
  return run;
}

void build_ahead(const Course& course, const Request& request) {
  const InEnglish stored;
  const Progress silent = [](auto&&...) {};
  RunResult run = make_run(course, request);
  take_in(course, run);
  FileStates files;
  const std::map<std::string, Code> codes = choose_base(course, request, run, files, silent);
  refuse(course, request.tree, run);
  std::deque<Program> programs = make_programs(course, request, run, codes);
  if (!programs.empty()) build_for(course, request, programs, files, silent);
}

}  // namespace grader
