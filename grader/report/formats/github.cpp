// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// For GitHub Actions: one annotation a red test, at its line where that is known, then a summary
// in Markdown, which reads well in a log too. GitHub shows ten errors a step, and drops the rest
// without a word: where there are more, the tenth says how many.
//
// What a learner's program said stands in annotations only, where the escapes below keep it inside
// its command; no other line can begin one.
#include <grader/course/catalogue.hpp>
#include <grader/report/formats/report.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/receipt.hpp>
#include <grader/report/tally.hpp>
#include <grader/report/terminal/text_parts.hpp>
#include <grader/report/told.hpp>

#include <fmt/format.h>

namespace grader {
namespace {

constexpr std::size_t annotations_max = 10;

std::string escape_data(std::string_view text) {
  std::string escaped;
  for (const char c : text) {
    switch (c) {
      case '%':
        escaped += "%25";
        break;
      case '\r':
        escaped += "%0D";
        break;
      case '\n':
        escaped += "%0A";
        break;
      default:
        escaped += c;
    }
  }
  return without_workflow_commands(escaped);
}

std::string escape_property(std::string_view text) {
  std::string escaped;
  for (const char c : escape_data(text)) {
    if (c == ':')
      escaped += "%3A";
    else if (c == ',')
      escaped += "%2C";
    else
      escaped += c;
  }
  return escaped;
}

std::string escape_markdown(std::string_view text) {
  std::string escaped;
  for (const char c : one_line(text)) {
    if (std::string_view("\\`*_{}[]<>#|~!&@:").find(c) != std::string_view::npos) escaped += '\\';
    escaped += c;
  }
  return escaped;
}

std::string annotation(const Teller& teller, const TestResult& test) {
  std::string properties;
  if (test.failure && !test.failure->file.empty()) {
    properties += "file=" + escape_property(test.failure->file) + ",";
    if (test.failure->line > 0) properties += fmt::format("line={},", test.failure->line);
  }
  const std::string title =
      fmt::format("{} {}: {}", test.id, to_string(test.verdict), headline(teller, test));
  const std::string body =
      is_red(test.verdict) ? plain_story(teller.run, teller.course, test) : test.message;
  return fmt::format("::{} {}title={}::{}\n", is_red(test.verdict) ? "error" : "warning",
                     properties, escape_property(title), escape_data(body));
}

// GitHub Classroom takes the score from a notice of this title and form, as its own reporter wrote
// it (github.com/classroom-resources/autograding-grading-reporter, src/notify-classroom.js).
std::string score_notice(const RunResult& run) {
  Points score;
  Points max;
  for (const LabResult& lab : run.labs) {
    score += lab.score;
    max += lab.max;
  }
  return fmt::format("::notice title=Autograding complete::Points {}/{}\n", score.text(),
                     max.text());
}

std::string ratio(const Count& count) {
  return fmt::format("{}/{}", count.passed, count.is_whole() ? count.judged : count.all);
}

std::string rule_rows(const Teller& teller, const TaskResult& task) {
  if (!shows_rules(task)) return "";
  std::string text;
  for (const RuleResult& rule : task.rules)
    text += fmt::format("| | {} | {} | {} | {} |\n", escape_markdown(rule_text(rule)),
                        ratio(count(teller.course, task, Visibility::open, rule.id)),
                        ratio(count(teller.course, task, Visibility::hidden, rule.id)),
                        points_text(rule));
  return text;
}

std::string summary(const Teller& teller) {
  std::string text;
  for (const LabResult& lab : teller.run.labs) {
    text += fmt::format("\n## {} {}  {}", escape_markdown(lab.id), escape_markdown(lab.title),
                        points_text(teller.course, lab));
    text += fmt::format("\n\n| | {} | {} | {} | {} |\n|---|---|---:|---:|---:|\n",
                        say("report.column-task"), say("report.column-tests"),
                        say("report.column-hidden"), say("report.column-points"));
    for (const TaskResult& task : lab.tasks) {
      text += fmt::format("| {} | {} {} | {} | {} | {} |\n",
                          one_line(mark(teller, verdict_of(task))), escape_markdown(task.id),
                          escape_markdown(task.title),
                          ratio(count(teller.course, task, Visibility::open)),
                          ratio(count(teller.course, task, Visibility::hidden)), points_text(task));
      text += rule_rows(teller, task);
    }
    const std::vector<std::string> notes = undecided_notes(lab);
    for (const std::string& note : notes) text += "\n" + note + "\n";
    if (notes.empty() && !lab.not_judged.is_zero())
      text += "\n" + say("github.not-judged", lab.not_judged.text()) + "\n";
  }
  return text;
}

std::string red_list(const Teller& teller) {
  std::string text;
  for (const TestResult* test : tests_of(teller.run))
    if (is_red(test->verdict))
      text += fmt::format("- {} {}: {}\n", escape_markdown(test->id),
                          escape_markdown(to_string(test->verdict)),
                          escape_markdown(headline(teller, *test)));
  return text.empty() ? "" : "\n" + text;
}

}  // namespace

std::string github_report(const RunResult& run, const Course& course) {
  const RunResult clean = told(run);
  const ReportOptions options;
  const Teller teller{clean, course, options, Paint(false), 100000};
  std::vector<const TestResult*> told_of = tests_of(clean);
  std::erase_if(told_of, [](const TestResult* test) {
    return !is_red(test->verdict) && test->verdict != Verdict::grader_error;
  });
  const bool has_more = told_of.size() > annotations_max;
  const std::size_t count = has_more ? annotations_max - 1 : told_of.size();
  std::string text;
  for (std::size_t i = 0; i < count; ++i) text += annotation(teller, *told_of[i]);
  if (has_more)
    text += "::error::" + escape_data(say("github.more", told_of.size() - count)) + "\n";
  if (const std::string receipt = receipt_text(clean); !receipt.empty())
    text += fmt::format("::notice title={}::{}\n", escape_property(say("receipt.heading")),
                        escape_data(receipt));
  text += score_notice(clean);
  return text + without_workflow_commands(summary(teller) + red_list(teller));
}

}  // namespace grader
