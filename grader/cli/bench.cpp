// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade bench: how fast a lab's types are, beside std's, raw ones and Rust's; and how long a
// learner waits for the grader.
#include <grader/cli/arguments.hpp>
#include <grader/cli/choices.hpp>
#include <grader/cli/context.hpp>
#include <grader/cli/progress.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/parts.hpp>
#include <grader/engine/bench/bench_report.hpp>
#include <grader/engine/bench/waits_report.hpp>
#include <grader/engine/build/packages.hpp>
#include <grader/report/diagnostics/compiler_error.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <memory>

namespace grader {
namespace {

struct BenchOptions {
  std::string lab;                // or "waits"
  std::vector<std::string> what;  // of waits: tasks and labs
  bool is_first = false;
  BenchRequest request;
  std::string format = "text";
  std::string out;
};

int complain(int exit_code, const std::string& sentence) {
  fmt::print(stderr, "{}\n", sentence);
  return exit_code;
}

int tell_no_library(const Context& context) {
  const std::string command = install_command_for(context.root, "benchmark/benchmark.h");
  return complain(exit_unavailable, command.empty() ? say("bench.no-library-somehow")
                                                    : say("bench.no-library", command));
}

int tell_not_built(const Context& context, const BenchResult& result) {
  if (!result.trouble.empty()) return complain(exit_build, result.trouble + "\n" + result.output);
  const CompilerError error = first_error(result.output, context.root);
  return complain(exit_build, say("engine.build", error.sentence) + "\n" + error.excerpt);
}

int tell(const Context& context, const BenchResult& result, const BenchOptions& options) {
  switch (result.status) {
    case BenchResult::Status::nothing_here:
      throw UsageError(say("bench.nothing-here", result.lab));
    case BenchResult::Status::no_library:
      return tell_no_library(context);
    case BenchResult::Status::not_built:
      return tell_not_built(context, result);
    case BenchResult::Status::measured:
      break;
  }
  deliver(options.format == "json" ? bench_json(result) : bench_text(result), options.out);
  return result.is_all_met() ? exit_ok : exit_failed;
}

std::vector<const Task*> tasks_named(const Course& course, const std::vector<std::string>& words) {
  for (const std::string& word : words)
    if (const Test* test = course.test(word))
      throw UsageError(say("waits.a-test", word, test->task));
  const std::vector<const Test*> tests = select(course, words, false);
  std::vector<const Task*> tasks;
  for (const Lab& lab : course.labs)
    for (const Task& task : lab.tasks)
      if (std::any_of(tests.begin(), tests.end(),
                      [&](auto* test) { return test->task == task.id; }))
        tasks.push_back(&task);
  return tasks;
}

void run_waits(Context& context, const BenchOptions& options) {
  const BenchRequest& unused = options.request;
  if (unused.tree != Tree::solutions || unused.pairs > 0 || !unused.only.empty() ||
      unused.with_peers)
    throw UsageError(say("waits.other-options"));
  if (options.is_first && !options.what.empty()) throw UsageError(say("waits.first-alone"));
  const Course& course = context.course();
  const auto grader = std::filesystem::read_symlink("/proc/self/exe");
  const WaitsResult result = options.is_first
                                 ? measure_first_waits(course, grader, progress_line(context))
                                 : measure_waits(course, tasks_named(course, options.what), grader,
                                                 progress_line(context));
  clear_progress();
  deliver(options.format == "json" ? waits_json(result) : waits_text(result), options.out);
  context.exit_code = result.is_all_met() ? exit_ok : exit_failed;
}

void run_bench(Context& context, const BenchOptions& options) {
  if (options.lab == "waits") return run_waits(context, options);
  if (options.is_first || !options.what.empty()) throw UsageError(say("waits.not-asked"));
  const Course& course = context.course();
  const Test& any = *select(course, {options.lab}, false).front();
  const Lab& lab = course.lab_of(course.task_of(any));
  if (options.request.tree == Tree::solutions) require_solutions(course, lab);
  const BenchResult result = bench(course, lab, options.request, progress_line(context));
  clear_progress();
  context.exit_code = tell(context, result, options);
}

}  // namespace

void add_bench(Arguments& arguments, Context& context) {
  const auto options = std::make_shared<BenchOptions>();
  Verb verb = arguments.verb("bench", say("bench.about"));
  verb.example(say("bench.example")).operand("lab", options->lab, say("bench.lab"), "LAB", true);
  verb.operand("what", options->what, say("waits.what"), "[TASK|LAB...]");
  add_tree_choice(verb, options->request.tree);
  verb.option("--pairs", options->request.pairs, say("bench.pairs"))
      .option("--only", options->request.only, say("bench.only"))
      .flag("--peers", options->request.with_peers, say("bench.peers"))
      .flag("--first", options->is_first, say("waits.first"))
      .choice("--format", {"text", "json"},
              [options](const std::string& word) { options->format = word; }, say("run.format"))
      .path("--out,-o", options->out, say("run.out"))
      .action([&context, options] { run_bench(context, *options); });
}

}  // namespace grader
