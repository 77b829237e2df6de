// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/sources.hpp>
#include <grader/engine/build/build.hpp>
#include <grader/engine/build/machine_trouble.hpp>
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
#include <grader/engine/judge/run_program.hpp>
#include <grader/engine/judge/score.hpp>
#include <grader/engine/judge/step_commands.hpp>
#include <grader/engine/judge/symbol_gate.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/os/workers.hpp>

#include <algorithm>
#include <chrono>
#include <deque>
#include <mutex>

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

// Of tests that have no verdict yet. It costs the learner nothing.
void blame_machine(const std::string& sentence, const std::string& output, Program& program) {
  for (TestResult* result : program.results) {
    if (result->verdict != Verdict::grader_error) continue;
    result->verdict = Verdict::grader_error;
    result->message = sentence;
    result->failure.emplace();
    result->failure->sentence = result->message;
    result->failure->detail = output;
  }
}

int job_count(const Request& request) {
  return request.jobs > 0 ? request.jobs : os::processor_count();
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
  const std::vector<WantedTest> wanted = wanted_by(programs);
  if (request.is_preview)
    return build_preview(course, wanted.front(), options, request.saved, progress);
  return build_tests(course, wanted, options, progress);
}

bool build_all(const Course& course, const Request& request, std::deque<Program>& programs,
               FileStates& files, const Progress& progress) {
  if (programs.empty()) return true;  // all refused, or skipped
  const BuildResult built = build_for(course, request, programs, files, progress);
  if (!built.is_configured) {
    for (Program& program : programs) blame_machine(built.trouble, built.output, program);
    return false;
  }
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
  return true;
}

// The tests of each program, in as many shares as there are workers, so that no worker has nothing
// to do at the end. Tests with real threads stay together: each one needs the processors.
std::deque<Program> shares_of(const std::deque<Program>& programs, std::size_t workers) {
  std::deque<Program> shares;
  for (const Program& program : programs) {
    if (!program.built.is_ok) continue;
    const Flavour flavour = program.tests.front()->flavour;
    const bool is_free = flavour == Flavour::threads || flavour == Flavour::process;
    const std::size_t count = is_free ? 1 : std::min(workers, program.tests.size());
    for (std::size_t first = 0; first < count; ++first) {
      Program& share = shares.emplace_back(program);
      share.tests.clear();
      share.results.clear();
      for (std::size_t i = first; i < program.tests.size(); i += count) {
        share.tests.push_back(program.tests[i]);
        share.results.push_back(program.results[i]);
      }
    }
  }
  return shares;
}

void run_all(const Course& course, const Request& request, const std::deque<Program>& built,
             const Progress& progress) {
  std::deque<Program> programs = shares_of(built, static_cast<std::size_t>(job_count(request)));
  int total = 0;
  for (const Program& program : programs) total += static_cast<int>(program.tests.size());
  std::mutex mutex;
  int done = 0;
  progress("run", 0, total, "");
  os::run_on_workers(job_count(request), programs.size(), [&](std::size_t i) {
    auto began = Clock::now();  // a test's own duration lacks the runs that explain its failure
    const auto on_test = [&](const TestResult& result) {
      const std::lock_guard lock(mutex);
      progress("run", ++done, total, result.id);
      const bool hangs = result.verdict == Verdict::timeout || result.verdict == Verdict::deadlock;
      if (hangs && request.on_hang) request.on_hang(ms_since(began));
      began = Clock::now();
    };
    try {
      run_program(course, request, programs[i], on_test);
    } catch (const std::exception& error) {  // the other programs still get their verdicts
      const std::string trouble = trouble_in(error.what());
      blame_machine(trouble.empty() ? say("engine.not-run") : trouble, error.what(), programs[i]);
    }
  });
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
  const std::map<std::string, Code> codes = choose_base(course, request, run, files, progress);
  refuse(course, request.tree, run);
  std::deque<Program> programs = make_programs(course, request, run, codes);
  const bool is_configured = build_all(course, request, programs, files, progress);
  run.build_ms = ms_since(build_start);
  const auto run_start = Clock::now();
  if (is_configured) run_all(course, request, programs, progress);
  run.run_ms = ms_since(run_start);
  complete_step_commands(run);
  for (const Program& program : programs) attach_warnings(course, program);
  const bool are_own = !request.tests.empty() && request.tests.front()->is_own();
  if (request.tree == Tree::labs && !are_own) {
    blame_redefinitions(course, run);
    name_misconceptions(course, run);
    note_miscompiles(course, request.sanitize, run);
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
