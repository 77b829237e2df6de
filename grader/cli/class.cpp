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

// Prints a line for each upload that was judged, and now and then how long the rest will take.
ClassProgress judging_lines() {
  return [start = std::chrono::steady_clock::now(), judged = std::size_t{0}](
             const Learner& learner, const Assessment& found, std::size_t done,
             std::size_t all) mutable {
    clear_progress();
    const std::string review = found.tested ? found.review : "grader-error";
    fmt::print("{}\n", review.empty()
                           ? say("class.judged", done, all, learner.label(), found.tested->text())
                           : say("class.judged-review", done, all, learner.label(),
                                 say("class.review-" + review)));
    const auto spent =
        std::chrono::floor<std::chrono::seconds>(std::chrono::steady_clock::now() - start);
    const std::string estimate = time_left(spent, ++judged, all - done);
    if (!estimate.empty()) fmt::print("{}\n", estimate);
    std::fflush(stdout);
  };
}

void grade_and_tell(Context& context, const ClassOptions& options, const Lab& lab,
                    std::vector<HandedIn> submissions, const std::filesystem::path& out) {
  const Course& course = context.course();
  const Progress progress = progress_line(context);
  const auto judge_one = [&](const Request& part, const Submission& submission) {
    return judge_submission(course, part, submission, progress);
  };
  const ClassPlan plan{course, options.request, course.syllabus.named(options.term.what),
                       options.term.encoding, judge_one};
  try {
    const ClassOutcome outcome =
        grade_class(out, plan, lab, options.term, std::move(submissions), judging_lines());
    clear_progress();
    fmt::print("{}", outcome.summary);
    if (outcome.state == ClassState::needs_approval) context.exit_code = exit_failed;
    if (outcome.state == ClassState::grader_failed) context.exit_code = exit_fault;
  } catch (const FaultyTest& fault) {
    clear_progress();
    fmt::print(stderr, "{}\n", fault.what());
    context.exit_code = exit_fault;
  } catch (const UsageError& error) {
    if (!std::filesystem::exists(out / "results.csv")) throw;
    throw UsageError(std::string(error.what()) + "\n" + say("class.not-updated", out.string()));
  }
}

std::vector<HandedIn> read_download(const ClassOptions& options,
                                    const std::filesystem::path& folder,
                                    const std::filesystem::path& out, bool is_canvas) {
  EntryNames names = is_canvas ? EntryNames::canvas : EntryNames::unknown;
  if (options.is_plain) names = EntryNames::plain;
  std::vector<HandedIn> submissions = handed_in(folder, out, names);
  decode_names(submissions, options.term.encoding, options.folder);
  return submissions;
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
  const Assignment* const assignment = assignment_among(course, words);
  if (assignment != nullptr) {
    term.what = assignment->name;
    term.title = assignment->title;
    term.has_written_parts = !assignment->written.empty();
  }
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
  const auto folder = unpacked ? unpacked->folder() : source;
  auto submissions = read_download(options, folder, own, term.platform == "canvas");
  const auto out =
      options.out.empty() ? results_of_assignment(source, term.what, lab, submissions) : own;
  if (term.platform.empty() && read_settings(out, lab).platform == "canvas")
    submissions = read_download(options, folder, own, true);
  else if (term.platform != "canvas")
    require_separate_learners(lab, submissions);
  tell_platforms(submissions);
  if (out.string().starts_with(course.root.string() + "/"))
    fmt::print("{}\n", say("class.inside-clone"));
  if (out != own) fmt::print("{}\n", say("class.same-assignment", out.string()));
  grade_and_tell(context, options, lab, std::move(submissions), out);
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
      .option("--sheet", options->term.sheet, say("class.sheet"))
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
      .flag("--public-only", options->public_only, say("run.public-only"))
      .option("--jobs,-j", options->request.jobs, say("run.jobs"));
  add_sanitize_choice(verb, options->request.sanitize);
  verb.action([&context, options] { judge_folder(context, *options); });
}

}  // namespace grader
