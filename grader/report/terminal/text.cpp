// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The learner's report: the first failure in full, the rest folded, and what it all amounts to. In
// a terminal that failure comes just before the score, so that it stays on screen.
#include <grader/course/catalogue.hpp>
#include <grader/course/starters/edited_file.hpp>
#include <grader/course/starters/own_tests.hpp>
#include <grader/course/text.hpp>
#include <grader/report/campaigns.hpp>
#include <grader/report/formats/report.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/races.hpp>
#include <grader/report/receipt.hpp>
#include <grader/report/tally.hpp>
#include <grader/report/terminal/focus.hpp>
#include <grader/report/terminal/text_parts.hpp>
#include <grader/report/told.hpp>
#include <grader/report/translated.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

namespace grader {
namespace {

constexpr std::size_t no_wrapping = 100000;
constexpr std::size_t todo_indent = 8;
constexpr std::size_t other_failures_max = 5;

using Tests = std::vector<const TestResult*>;

template <class Wanted>
Tests tests_where(const RunResult& run, Wanted wanted) {
  Tests tests = tests_of(run);
  std::erase_if(tests, [&](const TestResult* test) { return !wanted(*test); });
  return tests;
}

std::string lines_for(const Teller& teller, const Tests& tests) {
  std::string text;
  std::set<std::string> reasons;  // few, for many tests
  for (const TestResult* test : tests) {
    text += test_line(teller, *test) + "\n";
    if (test->verdict == Verdict::skipped) reasons.insert(test->message);
  }
  for (const std::string& reason : reasons) text += say("report.skipped-why", reason) + "\n";
  return text;
}

bool has_same_place(const TestResult& one, const TestResult& other) {
  return one.failure && other.failure && one.failure->file == other.failure->file &&
         one.failure->line == other.failure->line;
}

bool ends_with_failure(const ReportOptions& options) {
  return !options.is_plain && !options.verbose;
}

std::string red_part(const Teller& teller, const Tests& red) {
  const TestResult* const first = most_direct_failure(teller.run);
  if (first == nullptr) return "";
  std::string text;
  if (!ends_with_failure(teller.options))
    text = failure_story(teller, *first) + "\n" + build_beside(teller, *first);
  Tests others;
  std::size_t same_build = 0;  // one error in a file stops all programs that include it
  for (const TestResult* test : red) {
    if (test == first) continue;
    const bool is_same = test->verdict == Verdict::build && first->verdict == Verdict::build &&
                         has_same_place(*test, *first);
    if (is_same && !teller.options.verbose)
      ++same_build;
    else
      others.push_back(test);
  }
  if (teller.options.verbose) {
    for (const TestResult* test : others) text += failure_story(teller, *test) + "\n";
    return text;
  }
  if (teller.options.is_plain || teller.options.lists_all) return text;  // all tests follow
  if (same_build > 0) text += say("report.same-build", same_build) + "\n\n";
  if (others.empty()) return text;
  text += teller.paint.strong(say("report.also-failing", others.size())) + "\n";
  const std::size_t all = others.size();
  others.resize(std::min(all, other_failures_max));
  text += lines_for(teller, others);
  if (all > others.size()) text += "  " + say("report.more-failing", all - others.size()) + "\n";
  return text + "\n";
}

std::string receipt_part(const Teller& teller) {
  std::string text;
  for (const std::string& sentence : receipt_lines(teller.run))
    for (const std::string& line : wrap(sentence, teller.columns - 2)) text += "  " + line + "\n";
  return text.empty() ? "" : teller.paint.strong(say("receipt.heading")) + "\n" + text + "\n";
}

// What CMake or the compiler said, from its first error on.
std::string tool_output(const Teller& teller, const std::string& output) {
  std::size_t lines_left = teller.options.verbose ? 200 : 8;
  bool is_shown = !has(output, "rror");
  std::string text;
  for (const std::string& line : lines_of(output)) {
    is_shown = is_shown || has(line, "rror");
    if (!is_shown || line.empty()) continue;
    text += "    " + line + "\n";
    if (--lines_left == 0) break;
  }
  return text;
}

std::string fault_part(const Teller& teller, const Tests& faults) {
  if (faults.empty()) return "";
  std::string text = teller.paint.strong(say("report.grader-fault")) + "\n";
  const ReportOptions& options = teller.options;
  const bool are_listed_below =
      options.is_plain || options.verbose || options.lists_all || is_own_id(faults.front()->id);
  if (!are_listed_below) text += lines_for(teller, faults);
  for (const TestResult* test : faults) {
    if (test->message.empty()) continue;
    text += "  " + test->message + "\n";  // one reason stands for all: they mostly share it
    if (test->failure) text += tool_output(teller, test->failure->detail);
    break;
  }
  return text + "\n";
}

// Where the first stub that was reached stands; the task may have several files. It is empty if an
// earlier test fails, because that one comes first and may be about another file.
std::string file_to_edit(const Teller& teller, const TaskResult& task, const Task& entry) {
  for (const TestResult& test : task.tests) {
    if (is_red(test.verdict) && entry.files.size() > 1) return "";
    if (!is_learners_file(test.stub_file)) continue;
    const bool has_one_line = task.tests.size() == 1 && test.stub_line > 0;
    return has_one_line ? fmt::format("{}:{}", test.stub_file, test.stub_line) : test.stub_file;
  }
  if (entry.files.empty()) return "";
  return "labs/" + teller.course.lab_of(entry).folder + "/" + entry.files.front();
}

// "todo  1b  Rc and Weak: 12 of 12 tests wait; about 60 to 150 min; edit labs/.../rc.hpp"
std::string todo_line(const Teller& teller, const TaskResult& task, std::size_t waiting) {
  const Task* entry = teller.course.task(task.id);
  std::string line =
      task.tests.size() == 1  // as under ./grade next: "1 of 1" would pass for the whole task
          ? say("report.todo-test", task.id, task.title, task.tests.front().id)
          : say("report.todo-task", task.id, task.title, waiting, task.tests.size());
  for (const TestResult& test : task.tests)
    if (test.verdict == Verdict::not_implemented && !test.needs.empty())
      return line + say("report.todo-needs", test.needs);
  if (entry == nullptr) return line;
  line += say("report.todo-minutes", entry->minutes_low, entry->minutes_high);
  if (const std::string file = file_to_edit(teller, task, *entry); !file.empty())
    line += say("report.todo-file", file);
  return line;
}

// The stubs that tests have reached although the learner has written code beside them.
std::vector<std::string> forgotten_stubs(const Teller& teller, const TaskResult& task) {
  if (teller.run.mode != "learn") return {};  // a submission's files are not here
  std::map<std::string, std::set<unsigned>> reached;
  for (const TestResult& test : task.tests)
    if (is_learners_file(test.stub_file)) reached[test.stub_file].insert(test.stub_line);
  std::vector<std::string> sentences;
  for (const auto& [path, lines] : reached) {
    const EditedFile file = read_edited(teller.course, path);
    for (const unsigned line : lines)
      if (has_code_beside_stub(teller.course, file, line))
        sentences.push_back(say("report.todo-forgotten", path, line));
  }
  return sentences;
}

std::string todo_part(const Teller& teller, bool is_nothing_red) {
  std::string text;
  for (const LabResult& lab : teller.run.labs) {
    for (const TaskResult& task : lab.tasks) {
      const auto waiting =
          std::count_if(task.tests.begin(), task.tests.end(),
                        [](const TestResult& t) { return t.verdict == Verdict::not_implemented; });
      if (waiting == 0) continue;
      const std::string line = todo_line(teller, task, static_cast<std::size_t>(waiting));
      std::string begin = "  " + mark(teller, Verdict::not_implemented) + "  ";
      const auto append = [&](const std::string& words) {
        for (const std::string& part : wrap(words, teller.columns - todo_indent)) {
          text += begin + part + "\n";
          begin = std::string(todo_indent, ' ');
        }
      };
      append(line);
      if (task.tests.size() == 1) append(task.tests.front().message);
      for (const std::string& advice : forgotten_stubs(teller, task)) {
        append(advice);
        is_nothing_red = false;
      }
    }
  }
  if (text.empty()) return "";
  const std::string heading = say(is_nothing_red ? "report.todo-only" : "report.todo");
  return teller.paint.strong(heading) + "\n" + text + "\n";
}

// What green tests printed: of one that was asked for alone, and of all with --verbose.
std::string printed_part(const Teller& teller) {
  const Tests green =
      tests_where(teller.run, [](const TestResult& t) { return t.verdict == Verdict::pass; });
  if (!teller.options.verbose && tests_of(teller.run).size() != 1) return "";
  std::string text;
  for (const TestResult* test : green) text += printed_by(teller, *test);
  return text.empty() ? "" : text.substr(1) + "\n";  // an empty line stands before it already
}

// Only in the report of one task, so that a whole lab's stays short.
std::string debrief_part(const Teller& teller) {
  const Tests all = tests_of(teller.run);
  if (all.empty() || all.front()->task != all.back()->task) return "";
  std::string text;
  for (const TestResult* test : all) {
    if (test->debrief.empty()) continue;
    text += teller.paint.strong(say("report.debrief", test->id)) + "\n";
    for (const std::string& line : wrap(test->debrief, teller.columns - 2))
      text += "  " + line + "\n";
    text += "\n";
  }
  return text;
}

// The learner's own tests have no points.
std::string own_tests_report(const Teller& teller, const Tests& red, const Tests& faults) {
  const Tests all = tests_of(teller.run);
  const auto passed = std::ranges::count(all, Verdict::pass, &TestResult::verdict);
  std::string text = "\n";
  for (const TestResult* test : red)
    if (test == most_direct_failure(teller.run) || teller.options.verbose)
      text += failure_story(teller, *test) + "\n";
  text += fault_part(teller, faults) + printed_part(teller);
  text += teller.paint.strong(say("mine.total", passed, all.size())) + "\n";
  return without_workflow_commands(text + lines_for(teller, all));
}

}  // namespace

std::string text_report(const RunResult& run, const Course& course, const ReportOptions& options) {
  const RunResult clean = translated(told(run));
  const auto columns = static_cast<std::size_t>(std::max(options.columns, 40));
  const Teller teller{clean, course, options, Paint(options.color),
                      options.is_plain ? no_wrapping : columns};
  const Tests red = tests_where(clean, [](const TestResult& t) { return is_red(t.verdict); });
  const Tests faults =
      tests_where(clean, [](const TestResult& t) { return t.verdict == Verdict::grader_error; });
  if (const Tests all = tests_of(clean); !all.empty() && is_own_id(all.front()->id))
    return own_tests_report(teller, red, faults);
  if (options.rows > 0 && !red.empty()) return failure_story(teller, *red.front());
  std::string text = receipt_part(teller) + red_part(teller, red);
  text += fault_part(teller, faults);
  const bool is_all_there = clean.receipt.missing.empty() && clean.receipt.notes.empty();
  text += todo_part(teller, red.empty() && faults.empty() && is_all_there);
  if (options.is_plain || options.verbose || options.lists_all)
    text += lines_for(teller, tests_of(clean)) + "\n";
  text += printed_part(teller) + debrief_part(teller);
  std::string end = lab_lines(teller);
  if (options.has_totals) {
    text += task_table(teller) + "\n";
    for (const std::string& line : lines_of(campaigns_line(clean, options.verbose)))
      for (const std::string& part : wrap(line, teller.columns)) end += part + "\n";
    for (const std::string& line : wrap(race_advice(clean, course), teller.columns))
      if (!line.empty()) end += line + "\n";
  }
  text += ends_with_failure(options) ? last_screen(teller, end) : end;
  return without_workflow_commands(text);
}

}  // namespace grader
