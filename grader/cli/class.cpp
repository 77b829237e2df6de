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
#include <grader/engine/class/class_folder.hpp>
#include <grader/engine/class/grade_import.hpp>
#include <grader/engine/judge/judge_submission.hpp>
#include <grader/engine/os/os.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <map>
#include <memory>
#include <optional>
#include <sstream>

namespace grader {
namespace {

struct ClassOptions {
  std::string folder;
  std::string lab;
  std::string out;
  Request request;
  bool public_only = false;
  bool is_agreed = false;
  bool is_plain = false;
  ImportPlan grades;
  std::string reviewed;
};

std::filesystem::path plain_path(const std::string& path) {
  const std::filesystem::path whole = std::filesystem::absolute(path).lexically_normal();
  return whole.has_filename() ? whole : whole.parent_path();  // it ended in a slash
}

// "handed-in" or "handed-in.zip", and "03": "handed-in-03", beside it.
std::filesystem::path results_folder(const ClassOptions& options) {
  if (!options.out.empty()) return plain_path(options.out);
  std::filesystem::path beside = plain_path(options.folder);
  if (std::filesystem::is_regular_file(beside)) {
    beside.replace_extension();
    if (beside.extension() == ".tar") beside.replace_extension();
  }
  return beside.string() + "-" + options.lab;
}

void tell_platforms(const std::vector<HandedIn>& submissions) {
  std::map<std::string, int> students;
  for (const HandedIn& one : submissions)
    if (!one.platform.empty()) ++students[one.platform];
  for (const auto& [platform, count] : students)
    fmt::print("{}\n", say("class.export", say("class.platform-" + platform), count));
}

void tell_judged(const JudgedHandedIn& one, std::size_t done, std::size_t all) {
  if (one.is_kept) return;
  clear_progress();
  const ClassRow row = row_of(one);
  fmt::print("{}\n", row.needs_review()
                         ? say("class.judged-review", done, all, row.label(), review_words(row))
                         : say("class.judged", done, all, row.label(), row.score, row.max));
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

void plan_grades(ClassOptions& options) {
  options.grades.lab = options.lab;
  std::istringstream ids(options.reviewed);
  for (std::string id; std::getline(ids, id, ',');) options.grades.reviewed.insert(id);
  check_import(options.grades);
}

void write_grades(const ImportPlan& plan, const ClassRows& rows, const std::filesystem::path& out) {
  const GradeImport grades = grade_import(plan, rows);
  const std::filesystem::path file = out / (plan.platform + ".csv");
  write_text(file, grades.text);
  fmt::print("{}\n", say("class.import-" + plan.platform, file.string(), grades.grades));
  if (plan.platform == "moodle" && plan.worksheet.empty())
    fmt::print("{}\n", say("class.moodle-groups"));
  if (!grades.left_out.empty()) fmt::print("{}\n", say("class.left-out", grades.left_out.size()));
  for (const std::string& why : grades.left_out) fmt::print("  {}\n", why);
}

void tell_results(const Publication& now, const std::filesystem::path& out) {
  fmt::print("{}\n",
             say("class.written", (out / "index.html").string(), (out / "results.csv").string()));
  const auto open = std::count_if(now.rows.begin(), now.rows.end(),
                                  [](const auto& row) { return row.second.needs_review(); });
  if (open > 0) fmt::print("{}\n", say("class.to-review-count", open));
}

void judge_folder(Context& context, ClassOptions& options) {
  const Course& course = context.course();
  if (options.lab.empty()) throw UsageError(say("class.no-lab"));
  options.request.tests = select(course, {options.lab}, options.public_only);
  const std::filesystem::path out = results_folder(options);
  plan_grades(options);
  const Lab& lab = course.lab_of(course.task_of(*options.request.tests.front()));
  const std::filesystem::path records = records_in(out, lab);
  if (!has_sandbox(context)) return;
  os::become_subreaper();
  std::optional<UnpackedExport> unpacked;
  if (std::filesystem::is_regular_file(options.folder)) unpacked.emplace(options.folder, records);
  const std::vector<HandedIn> submissions = handed_in(
      unpacked ? unpacked->folder() : std::filesystem::path(options.folder), out, options.is_plain);
  tell_platforms(submissions);
  const Progress progress = progress_line(context);
  const auto judge_one = [&](const Request& request, const Submission& submission) {
    return judge_submission(course, request, submission, progress);
  };
  const auto judged =
      judge_class(course, options.request, submissions, records, judge_one, tell_judged);
  clear_progress();
  const Publication now = publish_in(out, course, lab, judged, options.is_agreed);
  tell_changes(now, options.is_agreed);
  context.exit_code = exit_code_of(judged, now);
  if (context.exit_code == exit_fault) fmt::print("{}\n", say("class.fault"));
  tell_results(now, out);
  if (!options.grades.platform.empty()) write_grades(options.grades, now.rows, out);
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
      .flag("--plain", options->is_plain, say("class.plain"))
      .choice(
          "--for", {"canvas", "moodle", "blackboard"},
          [options](const std::string& word) { options->grades.platform = word; }, say("class.for"))
      .option("--column", options->grades.column, say("class.column"))
      .option("--worksheet", options->grades.worksheet, say("class.worksheet"))
      .option("--reviewed", options->reviewed, say("class.reviewed"))
      .flag("--public-only", options->public_only, say("run.public-only"))
      .option("--jobs,-j", options->request.jobs, say("run.jobs"));
  add_sanitize_choice(verb, options->request.sanitize);
  verb.action([&context, options] { judge_folder(context, *options); });
}

}  // namespace grader
