// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade class FOLDER --lab 03: for teachers; judges a folder of submissions.
#include <grader/cli/arguments.hpp>
#include <grader/cli/choices.hpp>
#include <grader/cli/context.hpp>
#include <grader/cli/progress.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/engine/class/class_folder.hpp>
#include <grader/engine/judge/judge_submission.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/report/printable.hpp>

#include <fmt/format.h>

#include <cstdio>
#include <memory>

namespace grader {
namespace {

struct ClassOptions {
  std::string folder;
  std::string lab;
  std::string out;
  Request request;
  bool public_only = false;
  bool is_agreed = false;
};

std::filesystem::path plain_path(const std::string& path) {
  const std::filesystem::path whole = std::filesystem::absolute(path).lexically_normal();
  return whole.has_filename() ? whole : whole.parent_path();  // it ended in a slash
}

// "handed-in" and "03": "handed-in-03", beside it.
std::filesystem::path results_folder(const ClassOptions& options) {
  if (!options.out.empty()) return plain_path(options.out);
  return plain_path(options.folder).string() + "-" + options.lab;
}

void tell_judged(const JudgedHandedIn& one, std::size_t done, std::size_t all) {
  if (one.is_kept) return;
  clear_progress();
  const LabResult& lab = one.judgement.run.labs.front();
  fmt::print("{}\n", say("class.judged", done, all, one_line(printable(one.from.name)),
                         lab.score.text(), lab.max.text()));
  std::fflush(stdout);
}

void tell_changes(const Publication& now, bool is_agreed) {
  if (now.changes.empty()) return;
  fmt::print("{}\n", say(is_agreed ? "class.changed" : "class.would-change", now.changes.size()));
  for (const ScoreChange& change : now.changes)
    fmt::print("  {}\n", say(change.to.empty() ? "class.change-gone" : "class.change", change.name,
                             change.from, change.to, change.why));
}

int exit_code_of(const std::vector<JudgedHandedIn>& judged, const Publication& now) {
  for (const JudgedHandedIn& one : judged)
    if (one.judgement.run.exit == exit_fault) return exit_fault;
  return now.held.empty() ? exit_ok : exit_failed;
}

void judge_folder(Context& context, ClassOptions& options) {
  const Course& course = context.course();
  if (options.lab.empty()) throw UsageError(say("class.no-lab"));
  options.request.tests = select(course, {options.lab}, options.public_only);
  const std::filesystem::path out = results_folder(options);
  const std::vector<HandedIn> submissions = handed_in(options.folder, out);
  const Lab& lab = course.lab_of(course.task_of(*options.request.tests.front()));
  const std::filesystem::path records = records_in(out, lab);
  if (!has_sandbox(context)) return;
  os::become_subreaper();
  const Progress progress = progress_line(context);
  const auto judge_one = [&](const Request& request, const std::filesystem::path& submission) {
    return judge_submission(course, request, submission, progress).run;
  };
  const auto judged =
      judge_class(course, options.request, submissions, records, judge_one, tell_judged);
  clear_progress();
  const Publication now = publish_in(out, course, lab, judged, options.is_agreed);
  tell_changes(now, options.is_agreed);
  context.exit_code = exit_code_of(judged, now);
  if (context.exit_code == exit_fault) fmt::print("{}\n", say("class.fault"));
  fmt::print("{}\n",
             say("class.written", (out / "index.html").string(), (out / "results.csv").string()));
  if (!now.changes.empty() && !options.is_agreed) fmt::print("{}\n", say("class.agree"));
}

}  // namespace

void add_class(Arguments& arguments, Context& context) {
  const auto options = std::make_shared<ClassOptions>();
  Verb verb = arguments.verb("class", say("class.about"));
  verb.example(say("class.example"))
      .operand("folder", options->folder, say("class.folder"), "FOLDER", true)
      .option("--lab", options->lab, say("class.lab"))
      .option("--out,-o", options->out, say("class.out"))
      .flag("--publish", options->is_agreed, say("class.publish"))
      .flag("--public-only", options->public_only, say("run.public-only"))
      .option("--jobs,-j", options->request.jobs, say("run.jobs"));
  add_sanitize_choice(verb, options->request.sanitize);
  verb.action([&context, options] { judge_folder(context, *options); });
}

}  // namespace grader
