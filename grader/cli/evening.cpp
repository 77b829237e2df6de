// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/cli/evening.hpp>

#include <grader/cli/progress.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/sources.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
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

// So that nobody waits for a compiler at the meetup. What fails here fails again when it is needed,
// and says why then.
void prepare_evening(Context& context, const Lab& lab) {
  const std::filesystem::path done = context.root / "build" / "evening";
  if (std::filesystem::exists(done)) return;
  fmt::print("{}\n\n", say("evening.building"));
  std::fflush(stdout);
  os::become_subreaper();
  Request request;
  request.tests = evening_tests(context.course(), lab);
  const Progress progress = progress_line(context);
  const Fingerprints files = fingerprints(context.course(), request.tests);
  record_run(context.root, judge(context.course(), request, progress), files);
  std::vector<std::vector<std::string>> commands = {{"join", "--help"}};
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

std::string evening_line(const Course& course, const Lab& lab) {
  const auto tests = LearnerProgress(course.root).tests();
  const auto passed = std::ranges::count_if(
      lab.workshop, [&](const std::string& id) { return has_passed_last(tests, id); });
  std::string line = say("evening.count", passed, lab.workshop.size()) + "\n";
  if (passed < std::ssize(lab.workshop)) return line;
  return line + "\n" + say("evening.finale-" + lab.id) + "\n";
}

// The short contract of the function around the stub, as a paragraph. Empty if it has none.
std::string contract_at_stub(const Course& course, const TestResult& test, std::size_t columns) {
  static const Pattern signature(R"(^\s*(?:inline )?(?:void|bool) (\w+)\()");
  if (!has_content(course.root / test.stub_file)) return "";
  std::vector<std::string> above = lines_of(read_text(course.root / test.stub_file));
  above.resize(std::min(above.size(), static_cast<std::size_t>(test.stub_line)));
  std::string function;
  for (const std::string& line : above)
    if (const auto found = signature.find(line)) function = (*found)[1];
  const std::string id = "evening.contract-" + function;
  if (!has_sentence(id)) return "";
  std::string text = "\n  " + function + "\n";
  for (const std::string& line : wrap(say(id), columns - 4)) text += "    " + line + "\n";
  return text;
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
  return failure_story({run, context.course(), options, Paint(options.color), columns}, test);
}

}  // namespace

std::vector<const Test*> evening_tests(const Course& course, const Lab& lab) {
  std::vector<const Test*> tests;
  for (const std::string& id : lab.workshop) tests.push_back(course.test(id));
  return tests;
}

std::string evening_story(Context& context, const RunResult& run, const std::string& id, int rows) {
  const RunResult clean = translated(told(run));
  const auto open = open_tests(clean);
  return story_at_evening(context, clean, **std::ranges::find(open, id, &TestResult::id), rows);
}

std::string evening_report(Context& context, const Lab& lab, const RunResult& run,
                           std::size_t shown, int rows) {
  const auto open = open_tests(run);
  const std::string line = evening_line(context.course(), lab);
  return open.empty() ? line : evening_story(context, run, open.at(shown)->id, rows) + "\n" + line;
}

void show_evening(Context& context, const Lab& lab) {
  prepare_evening(context, lab);
  const Course& course = context.course();
  const auto tests = LearnerProgress(course.root).tests();
  const SourceTests sources = scan_tests(course.root, {lab});
  fmt::print("{}\n", say("evening.heading", lab.id, lab.title));
  bool has_next = false;
  for (const std::string& id : lab.workshop) {
    const bool is_done = has_passed_last(tests, id);
    const SourceTest* const test = sources.find(id);
    fmt::print("{} {}  {} {}\n", is_done || has_next ? " " : ">", id,
               pad(say(is_done ? "standing.done" : "standing.open"), 5),
               test != nullptr ? translated(test->title) : "");
    has_next = has_next || !is_done;
  }
  fmt::print("\n{}", evening_line(course, lab));
  if (has_next) fmt::print("{}\n", say("evening.next"));
  if (!current_translation().is_empty()) fmt::print("{}\n", say("main.translated"));
}

}  // namespace grader
