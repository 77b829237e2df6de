// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade class FOLDER --lab 03: for teachers; judges a folder of submissions, or a course
// platform's export.
#include <grader/cli/arguments.hpp>
#include <grader/cli/choices.hpp>
#include <grader/cli/context.hpp>
#include <grader/cli/progress.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_summary.hpp>
#include <grader/engine/class/reference_check.hpp>
#include <grader/engine/class/time_left.hpp>
#include <grader/engine/class/whole_export.hpp>
#include <grader/engine/judge/judge_submission.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/teacher/teacher.hpp>

#include <fmt/format.h>

#include <cstdio>
#include <map>
#include <memory>
#include <optional>

namespace grader {
namespace {

struct ClassOptions {
  std::string folder;
  std::string out;
  std::string assignment;
  Request request;
  bool public_only = false;
  bool is_plain = false;
  TermOptions term;
};

std::filesystem::path plain_path(const std::string& path) {
  const std::filesystem::path whole = std::filesystem::absolute(path).lexically_normal();
  return whole.has_filename() ? whole : whole.parent_path();  // it ended in a slash
}

void tell_platforms(const std::vector<HandedIn>& submissions) {
  std::map<std::string, int> students;
  for (const HandedIn& one : submissions)
    if (!one.platform.empty()) ++students[one.platform];
  for (const auto& [platform, count] : students)
    fmt::print("{}\n", say("class.export", say("class.platform-" + platform), count));
}

void tell_judged(const JudgedHandedIn& one, std::size_t done, std::size_t all,
                 const std::string& estimate) {
  clear_progress();
  const ClassRow row = row_of(one);
  fmt::print("{}\n", row.needs_review()
                         ? say("class.judged-review", done, all, row.label(), review_words(row))
                         : say("class.judged", done, all, row.label(), row.score, row.max));
  if (!estimate.empty()) fmt::print("{}\n", estimate);
  std::fflush(stdout);
}

int exit_code_of(const std::vector<JudgedHandedIn>& judged, const ClassOutcome& outcome) {
  for (const JudgedHandedIn& one : judged)
    if (one.judgement.run.exit == exit_fault) return exit_fault;
  for (const ScoreChange& change : outcome.changes)
    if (change.is_held) return exit_failed;
  return outcome.unmerged.conflicts.empty() ? exit_ok : exit_failed;
}

void judge_and_publish(Context& context, const Request& request, ClassFolder& results,
                       const std::filesystem::path& out) {
  const Course& course = context.course();
  const Progress progress = progress_line(context);
  const auto judge_one = [&](const Request& part, const Submission& submission) {
    return judge_submission(course, part, submission, progress);
  };
  ReferenceCheck reference(course, request, results.records(), judge_one);
  const auto start = std::chrono::steady_clock::now();
  std::size_t judged_now = 0;
  const auto on_judged = [&](const JudgedHandedIn& one, std::size_t done, std::size_t all) {
    reference.confirm(one.judgement.run);
    if (one.is_kept) return;
    const auto spent =
        std::chrono::floor<std::chrono::seconds>(std::chrono::steady_clock::now() - start);
    tell_judged(one, done, all, time_left(spent, ++judged_now, all - done));
  };
  try {
    const auto judged = judge_class(course, request, results.submissions(), results.records(),
                                    judge_one, on_judged, results.plan());
    clear_progress();
    const ClassOutcome outcome = results.publish_results(judged);
    fmt::print("{}", class_summary(outcome, out));
    context.exit_code = exit_code_of(judged, outcome);
    if (context.exit_code == exit_fault) fmt::print("{}\n", say("class.fault"));
  } catch (const FaultyTest& fault) {
    clear_progress();
    fmt::print(stderr, "{}\n", fault.what());
    context.exit_code = exit_fault;
  }
}

// Null if the words name labs or tasks.
const Assignment* assignment_among(const Course& course, const std::vector<std::string>& words) {
  for (const std::string& word : words)
    if (words.size() > 1 && course.syllabus.named(word) != nullptr)
      throw UsageError(say("class.one-assignment", word));
  return course.syllabus.named(words.front());
}

void judge_folder(Context& context, ClassOptions& options) {
  const Course& course = context.course();
  TermOptions& term = options.term;
  if (!options.assignment.empty()) {
    if (!term.what.empty()) throw UsageError(say("class.one-assignment", options.assignment));
    term.what = assignment_named(course, options.assignment).name;
  }
  const std::vector<std::string> words = listed_words(term.what);
  if (words.empty()) throw UsageError(say("class.no-lab"));
  if (term.publishes_all && !term.publish_only.empty()) throw UsageError(say("class.publish-both"));
  const bool settles = !term.written_points.empty() || !term.held.empty();
  if (settles && !term.publishes_all && term.publish_only.empty())
    throw UsageError(say("class.settle-alone", term.held.empty() ? "--written-points" : "--held"));
  if (!term.held.empty() && !term.merge.empty()) throw UsageError(say("class.held-with-merge"));
  const Assignment* const assignment = assignment_among(course, words);
  if (assignment != nullptr) term.what = assignment->name;
  context.choose_points(words, true);
  if (assignment == nullptr || !assignment->tasks.empty()) {
    options.request.tests = select(course, words, options.public_only);
    if (options.request.tests.empty()) throw UsageError(say("class.no-lab"));
  }
  require_listed_tests(course, options.request.tests);
  const Lab lab = graded_lab(course, options.request, assignment);
  if (assignment == nullptr && !course.syllabus.assignments.empty())
    fmt::print("{}\n", say("class.no-assignment", term.what));
  if (!has_sandbox(context)) return;
  os::become_subreaper();
  const auto source = plain_path(options.folder);
  const auto own =
      options.out.empty() ? results_beside(source, term.what) : plain_path(options.out);
  std::optional<UnpackedExport> unpacked;
  if (std::filesystem::is_regular_file(source))
    unpacked.emplace(options.folder, course.root / "build/exports" / key_of_entry(own.string()));
  auto submissions = handed_in(unpacked ? unpacked->folder() : source, own, options.is_plain);
  decode_names(submissions, term.encoding, options.folder);
  const auto out =
      options.out.empty() ? results_of_assignment(source, term.what, lab, submissions) : own;
  if (term.platform != "canvas" && read_ledger(out, lab).platform != "canvas")
    require_separate_learners(lab, submissions);
  tell_platforms(submissions);
  if (out.string().starts_with(course.root.string() + "/"))
    fmt::print("{}\n", say("class.inside-clone"));
  if (out != own) fmt::print("{}\n", say("class.same-assignment", out.string()));
  ClassFolder results(out, course, lab, term, std::move(submissions));
  judge_and_publish(context, options.request, results, out);
}

}  // namespace

void add_class(Arguments& arguments, Context& context) {
  const auto options = std::make_shared<ClassOptions>();
  Verb verb = arguments.verb("class", say("class.about"));
  verb.example(say("class.example"))
      .operand("folder", options->folder, say("class.folder"), "FOLDER", true)
      .option("--lab", options->term.what, say("class.lab"))
      .option("--assignment", options->assignment, say("teacher.assignment"))
      .path("--out,-o", options->out, say("class.out"))
      .flag("--publish", options->term.publishes_all, say("class.publish"))
      .option("--publish-only", options->term.publish_only, say("class.publish-only"))
      .choice(
          "--held", {"confirm", "drop"},
          [options](const std::string& word) { options->term.held = word; }, say("class.held"))
      .choice(
          "--written-points", {"scale", "keep"},
          [options](const std::string& word) { options->term.written_points = word; },
          say("class.written-points"))
      .path("--merge", options->term.merge, say("class.merge"))
      .option("--again", options->term.again, say("class.again"))
      .option("--drop", options->term.drop, say("class.drop"))
      .option("--encoding", options->term.encoding, say("class.encoding"))
      .flag("--plain", options->is_plain, say("class.plain"))
      .choice(
          "--for", {"canvas", "moodle", "blackboard"},
          [options](const std::string& word) { options->term.platform = word; }, say("class.for"))
      .option("--column", options->term.column, say("class.column"))
      .path("--worksheet", options->term.worksheet, say("class.worksheet"))
      .path("--roster", options->term.roster, say("class.roster"))
      .option("--due", options->term.due, say("class.due"))
      .option("--reviewed", options->term.reviewed, say("class.reviewed"))
      .flag("--public-only", options->public_only, say("run.public-only"))
      .option("--jobs,-j", options->request.jobs, say("run.jobs"));
  add_sanitize_choice(verb, options->request.sanitize);
  verb.action([&context, options] { judge_folder(context, *options); });
}

}  // namespace grader
