// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/report/terminal/undefined.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/tally.hpp>
#include <grader/report/terminal/focus.hpp>
#include <grader/report/terminal/screen.hpp>
#include <grader/report/terminal/text_parts.hpp>
#include <grader/report/told.hpp>
#include <grader/report/translated.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace grader {
namespace {

std::string indented_paragraph(const Teller& teller, const std::string& words) {
  std::string text = "\n";
  for (const std::string& line : wrap(words, teller.columns - 2)) text += "  " + line + "\n";
  return text;
}

std::string blamed_code(const Teller& teller, const Failure& failure) {
  const std::filesystem::path file = teller.course.root / failure.file;
  if (!is_learners_file(failure.file) || !std::filesystem::is_regular_file(file)) return "";
  const std::vector<std::string> lines = lines_of(read_text(file));
  if (failure.line == 0 || failure.line > lines.size()) return "";
  const std::string line = fmt::format("  {:>5} | {}", failure.line, lines[failure.line - 1]);
  return "\n" + shorten(one_line(printable(line)), teller.columns) + "\n";
}

}  // namespace

std::string undefined_report(const RunResult& found, bool has_passed, const Course& course,
                             const ReportOptions& options) {
  constexpr int unwrapped_columns = 100000;
  constexpr std::size_t rows_max = 20;  // so that long stacks leave the cause on a small screen
  const RunResult clean = translated(told(found));
  const int columns = options.is_plain ? unwrapped_columns : std::max(options.columns, 40);
  const Teller teller{clean, course, options, Paint(options.color),
                      static_cast<std::size_t>(columns)};
  const TestResult& test = *tests_of(clean).front();
  const Failure failure = test.failure.value_or(Failure());
  const std::string title = is_learners_file(failure.file)
                                ? say("recheck.found-at", failure.file, failure.line)
                                : say("recheck.found");
  const std::string cause = teller.paint.bad(title) + "\n" +
                            indented_paragraph(teller, test.message) + blamed_code(teller, failure);
  const std::string detail = detail_block(teller, test);
  // The report of `run` has shown the warnings above, but in `watch` this text replaces the report.
  const std::string warnings = options.rows > 0 ? warnings_block(teller, test) : "";
  const std::string advice =
      indented_paragraph(teller, say(has_passed ? "recheck.passed" : "recheck.failed", test.id,
                                     commands_for(teller, test).front().command));
  const std::string whole = cause + detail + advice;
  const std::size_t rows = options.rows > 0 ? static_cast<std::size_t>(options.rows) : rows_max;
  if (options.rows == 0 && (options.is_plain || rows_of(whole, teller.columns) <= rows))
    return without_workflow_commands(whole);
  const std::vector<ScreenPart> parts = {{cause, 0, 6},
                                         {warnings, 2, 3, Keeps::first_entries},
                                         {detail, 3, 3, Keeps::first_entries},
                                         {advice, 1, 4}};
  return without_workflow_commands(fit_screen(parts, rows, teller.columns));
}

std::string sanitized_command(const RunResult& run, const std::string& id, const Course& course,
                              const std::string& sanitizer) {
  RunResult one = only_test(run, id);
  one.sanitize = sanitizer;
  const ReportOptions options;
  return commands_for({one, course, options, Paint(false), 0}, *tests_of(one).front())
      .front()
      .command;
}

}  // namespace grader
