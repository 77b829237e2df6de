// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/cli/evening.hpp>

#include <grader/cli/progress.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/sources.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/course/workshop.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/gradebook/progress.hpp>
#include <grader/report/terminal/focus.hpp>
#include <grader/report/terminal/layout.hpp>
#include <grader/report/terminal/text_parts.hpp>
#include <grader/report/told.hpp>
#include <grader/report/translated.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>

namespace grader {
namespace {

bool has_passed_last(const std::map<std::string, TestProgress>& tests, const std::string& id) {
  return tests.contains(id) && tests.at(id).last == Verdict::pass;
}

std::size_t count_passed(const Course& course, const std::vector<std::string>& ids) {
  const auto tests = LearnerProgress(course.root).tests();
  return static_cast<std::size_t>(std::ranges::count_if(
      ids, [&](const std::string& id) { return has_passed_last(tests, id); }));
}

std::vector<const Test*> tests_by_ids(const Course& course, const std::vector<std::string>& ids) {
  std::vector<const Test*> tests;
  tests.reserve(ids.size());
  for (const std::string& id : ids) tests.push_back(course.test(id));
  return tests;
}

// Builds everything in advance, so that nobody waits for a compiler at the meetup. Failures are
// ignored here: a failed step fails again when the guest needs it, and prints its error then.
void prepare_evening(Context& context, const Lab& lab) {
  const std::filesystem::path done = context.root / "build" / "evening";
  if (std::filesystem::exists(done)) return;
  fmt::print("{}\n\n", say("evening.building"));
  std::fflush(stdout);
  os::become_subreaper();
  Request request;
  request.tests = tests_by_ids(context.course(), path_and_bonus(lab));
  const Progress progress = progress_line(context);
  const Fingerprints files = fingerprints(context.course(), request.tests);
  record_run(context.root, judge(context.course(), request, progress), files);
  std::vector<std::vector<std::string>> commands = {{"join", "--help"}};
  if (lab.id == "02")
    commands.push_back({"step", "--export", (context.root / exported_scheduler).string()});
  if (lab.id == "03") {
    commands.push_back({"play", "03", "live", "--", "--help"});
    commands.push_back({"play", "03", "room-node", "--", "--where"});
  }
  for (std::size_t i = 0; i < commands.size(); ++i) {
    if (progress)
      progress("build", static_cast<int>(i), static_cast<int>(commands.size()), commands[i][0]);
    os::Command command;
    command.arguments = {"sh", (context.root / "grade").string()};
    command.arguments.insert(command.arguments.end(), commands[i].begin(), commands[i].end());
    os::run_process(command);
  }
  clear_progress();
  write_text(done, "");
}

// The count of bonus tests is shown only after all tests of the path pass.
std::string counts_of_evening(const Course& course, const Lab& lab) {
  const auto &path = lab.workshop, &bonus = lab.workshop_bonus;
  std::string line = say("evening.count", count_passed(course, path), path.size()) + "\n";
  if (bonus.empty() || !is_path_done(course, lab)) return line;
  return line + say("evening.bonus-count", count_passed(course, bonus), bonus.size()) + "\n";
}

std::string counts_and_finale(const Course& course, const Lab& lab, bool is_watched = false) {
  std::string text = counts_of_evening(course, lab);
  if (!is_path_done(course, lab)) return text;
  text += "\n" + say("evening.finale-" + lab.id) + "\n";
  if (count_passed(course, lab.workshop_bonus) == lab.workshop_bonus.size()) return text;
  return text + "\n" + say(is_watched ? "evening.bonus-key" : "evening.bonus-next") + "\n";
}

// Finds the function that contains the stub at which `test` stopped. Returns that function's short
// contract (a brief description of what the guest has to write), formatted as a paragraph. The
// result is empty if the function has no short contract.
std::string contract_at_stub(const Course& course, const TestResult& test, std::size_t columns) {
  // Matches a function's name after its return type, or the name of a constructor or destructor,
  // which has no return type.
  static const Pattern signature(
      R"(^(?:\s*(?:inline |\[\[[\w:]+\]\] )?(?:void|bool|(?:const )?T[&*]) |  (?=~?[A-Z][a-z]+\()))"
      R"((operator[*>-]+|~?\w+)\()");
  if (!has_content(course.root / test.stub_file)) return "";
  std::vector<std::string> above = lines_of(read_text(course.root / test.stub_file));
  above.resize(std::min(above.size(), static_cast<std::size_t>(test.stub_line)));
  std::string function;
  for (const std::string& line : above)
    if (const auto found = signature.find(line)) function = (*found)[1];
  const std::string contract = short_contract(function);
  if (contract.empty()) return "";
  std::string text = "\n  " + function + "\n";
  for (const std::string& line : wrap(contract, columns - 4)) text += "    " + line + "\n";
  return text;
}

// Returns a line that suggests ./grade step, to be printed after the report. The report already
// lists this command among several others, but guests mostly read only the end of the output. A
// report that was cut to fit the screen already ends with this command, and does not need the line.
std::string way_to_stepper(const Teller& teller, const TestResult& test) {
  for (const AgainCommand& again : commands_for(teller, test))
    if (again.command.starts_with("./grade step "))
      return "\n" + say("evening.step", again.command) + "\n";
  return "";
}

std::string story_at_evening(Context& context, const RunResult& run, const TestResult& test,
                             int rows) {
  const auto columns = static_cast<std::size_t>(std::max(context.columns(), 40));
  if (test.verdict == Verdict::not_implemented && is_learners_file(test.stub_file))
    return say("evening.stub", test.id, test.title, test.message, test.stub_file, test.stub_line) +
           contract_at_stub(context.course(), test, columns);
  ReportOptions options{context.use_color(), false, context.columns(), false};
  options.rows = rows;
  options.has_totals = rows == 0;
  if (!is_red(test.verdict)) return text_report(only_test(run, test.id), context.course(), options);
  const Teller teller{run, context.course(), options, Paint(options.color), columns};
  return failure_story(teller, test) + (rows == 0 ? way_to_stepper(teller, test) : "");
}

}  // namespace

bool is_path_done(const Course& course, const Lab& lab) {
  return count_passed(course, lab.workshop) == lab.workshop.size();
}

std::vector<const Test*> evening_tests(const Course& course, const Lab& lab) {
  return tests_by_ids(course, is_path_done(course, lab) ? path_and_bonus(lab) : lab.workshop);
}

std::string evening_story(Context& context, const RunResult& run, const std::string& id, int rows) {
  const RunResult clean = translated(told(run));
  const auto open = open_tests(clean);
  return story_at_evening(context, clean, **std::ranges::find(open, id, &TestResult::id), rows);
}

std::string evening_report(Context& context, const Lab& lab, const RunResult& run,
                           std::size_t shown, int rows) {
  const auto open = open_tests(run);
  if (open.empty()) return counts_and_finale(context.course(), lab, rows > 0);
  const std::string counts = counts_of_evening(context.course(), lab);
  // The caller has already reserved one row for the counts.
  if (rows > 0) rows -= static_cast<int>(lines_of(counts).size()) - 1;
  return evening_story(context, run, open.at(shown)->id, rows) + "\n" + counts;
}

void show_evening(Context& context, const Lab& lab) {
  prepare_evening(context, lab);
  const Course& course = context.course();
  const auto tests = LearnerProgress(course.root).tests();
  const SourceTests sources = scan_tests(course.root, {lab});
  fmt::print("{}\n", say("evening.heading", lab.id, lab.title));
  bool has_next = false;
  for (const std::string& id : path_and_bonus(lab)) {
    if (!lab.workshop_bonus.empty() && id == lab.workshop_bonus.front())
      fmt::print("\n{}\n", say("evening.bonus-heading"));
    const bool is_done = has_passed_last(tests, id);
    const SourceTest* const test = sources.find(id);
    fmt::print("{} {}  {} {}\n", is_done || has_next ? " " : ">", id,
               pad(say(is_done ? "standing.done" : "standing.open"), 5),
               test != nullptr ? translated(test->title) : "");
    has_next = has_next || !is_done;
  }
  const auto is_stale = [&](const std::string& id) {
    return has_passed_last(tests, id) && tests.at(id).code == JudgedCode::other;
  };
  if (std::ranges::any_of(path_and_bonus(lab), is_stale))
    fmt::print("\n{}\n", say("evening.stale"));
  fmt::print("\n{}", counts_and_finale(course, lab));
  if (!is_path_done(course, lab)) fmt::print("{}\n", say("evening.next"));
  if (!current_translation().is_empty()) fmt::print("{}\n", say("main.translated"));
}

void greet_at_home(const Course& course, const Task& task) {
  const std::filesystem::path note = course.root / taken_home_file;
  if (!has_content(note) || !read_text(note).starts_with(course.lab_of(task).id)) return;
  fmt::print("{}\n\n", say("take-home.simplified"));
  std::fflush(stdout);
  std::error_code read_only;
  std::filesystem::remove(note, read_only);
}

}  // namespace grader
