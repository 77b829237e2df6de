// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a run amounts to: a row a task or a rule, a line a lab. Denominators are always there.
#include <grader/course/catalogue.hpp>
#include <grader/report/tally.hpp>
#include <grader/report/terminal/text_parts.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <set>

namespace grader {
namespace {

std::string text_of(const Count& count) {
  const std::string ratio = fmt::format("{}/{}", count.passed, count.judged);
  return count.is_whole() ? ratio : say("report.of-all", ratio, count.all);
}

struct TableRow {
  std::string mark;
  std::array<std::string, 4> cells;  // task, tests, hidden, points
  std::string part;                  // what "(of ...)" says, if not all of the task was judged
};

TableRow row_of(const Teller& teller, const TaskResult& task) {
  const Count open = count(teller.course, task, Visibility::open);
  const Count hidden = count(teller.course, task, Visibility::hidden);
  const Task* entry = teller.course.task(task.id);
  std::string name = task.id + " " + task.title;
  const bool is_project = entry != nullptr && entry->is_project;
  if (!task.is_core) name += " " + say(is_project ? "report.project" : "report.stretch");
  std::string part;
  for (const Count& counted : {open, hidden})
    if (part.empty() && !counted.is_whole() && counted.judged > 0)
      part = say("report.part-only", text_of(counted), counted.all, counted.judged, counted.passed);
  return {mark(teller, verdict_of(task)),
          {name, text_of(open), text_of(hidden), points_text(task)},
          part};
}

TableRow row_of(const Teller& teller, const TaskResult& task, const RuleResult& rule) {
  const auto tests = [&](Visibility visibility) {
    const Count counted = count(teller.course, task, visibility, rule.id);
    return counted.all == 0 ? "" : text_of(counted);
  };
  return {pad("", 4),
          {"  " + rule_text(rule), tests(Visibility::open), tests(Visibility::hidden),
           points_text(rule)},
          ""};
}

// A handout has no hidden tests.
bool is_teachers(const TestResult& test) {
  return test.verdict == Verdict::skipped && test.message == say("engine.skipped-absent");
}

// Which --sanitize would judge what this run did not.
std::string modes_of_skipped(const Teller& teller, const LabResult& lab) {
  std::set<std::string> modes;
  for (const TaskResult& task : lab.tasks)
    for (const TestResult& test : task.tests)
      if (const Test* entry = teller.course.test(test.id);
          test.verdict == Verdict::skipped && !is_teachers(test) && entry != nullptr)
        modes.insert(entry->modes.begin(), entry->modes.end());
  return fmt::format("{}", fmt::join(modes, ", "));
}

// Tasks that ran on the course's own earlier tasks, because the learner's are not done. Where some
// of the earlier ones were judged too, it is said for which task the others stood in.
std::string borrowed(const Teller& teller) {
  if (teller.run.tree == "solutions") return "";
  std::vector<std::pair<std::string, std::string>> lists;  // earlier tasks, and for which tasks
  bool has_others = false;                                 // which needed none
  for (const LabResult& lab : teller.run.labs) {
    for (const TaskResult& result : lab.tasks) {
      std::string list;
      for (const std::string& used : teller.course.task(result.id)->uses)
        if (const auto found = teller.run.base.find(used);
            found != teller.run.base.end() && found->second == "solutions" &&
            std::count(result.own_base.begin(), result.own_base.end(), used) == 0)
          list += (list.empty() ? "" : ", ") + used;
      has_others = has_others || list.empty();
      if (list.empty()) continue;
      if (lists.empty() || lists.back().first != list)
        lists.emplace_back(list, result.id);
      else
        lists.back().second += ", " + result.id;
    }
  }
  if (lists.size() == 1 && !has_others) return say("report.borrowed", lists[0].first) + "\n";
  std::string text;
  for (const auto& [list, tasks] : lists) text += say("report.borrowed-for", tasks, list) + "\n";
  return text;
}

std::string lab_line(const Teller& teller, const LabResult& lab) {
  const std::string points = points_text(teller.course, lab);
  const std::string name = lab.id + " " + lab.title;
  return teller.paint.strong(points.empty() ? name : name + "  " + points) + "\n";
}

std::string notes_of(const Teller& teller, const LabResult& lab) {
  std::string text;
  Points of_other_modes;
  for (const TaskResult& task : lab.tasks)
    for (const TestResult& test : task.tests)
      if (test.verdict == Verdict::skipped && !is_teachers(test)) of_other_modes += test.max;
  for (const std::string& note : undecided_notes(lab))
    for (const std::string& line : wrap(note, teller.columns - 2)) text += "  " + line + "\n";
  if (!of_other_modes.is_zero())
    text += "  " + say("report.not-judged", of_other_modes.text(), modes_of_skipped(teller, lab)) +
            "\n";
  if (!lab.added_files.empty())
    text += "  " + say("report.added-files", fmt::format("{}", fmt::join(lab.added_files, ", "))) +
            "\n";
  return text;
}

}  // namespace

std::string mark(const Teller& teller, Verdict verdict) {
  const auto word = [](std::string_view id) { return pad(say(id), 4); };
  if (verdict == Verdict::pass) return teller.paint.good(word("report.mark-ok"));
  if (verdict == Verdict::not_implemented) return teller.paint.calm(word("report.mark-todo"));
  if (verdict == Verdict::skipped) return word("report.mark-skip");
  if (verdict == Verdict::grader_error) return teller.paint.strong(word("report.mark-fault"));
  return teller.paint.bad(word("report.mark-fail"));
}

// "FAIL  1a.09   WRONG            Assignment destroys the old value": one line, for eyes and grep.
std::string test_line(const Teller& teller, const TestResult& test) {
  const std::string begin = fmt::format("{:<7}  {:<15}  ", test.id, to_string(test.verdict));
  const std::string title = headline(teller, test);
  const std::size_t used = 8 + begin.size();
  const std::size_t room = std::max<std::size_t>(teller.columns, used + 20) - used;
  return "  " + mark(teller, test.verdict) + "  " + begin + shorten(title, room);
}

std::string task_table(const Teller& teller) {
  TableRow heading{pad("", 4),
                   {say("report.column-task"), say("report.column-tests"),
                    say("report.column-hidden"), say("report.column-points")},
                   ""};
  std::vector<TableRow> rows{heading};
  std::string part;
  bool has_rules = false;
  for (const LabResult& lab : teller.run.labs) {
    for (const TaskResult& task : lab.tasks) {
      rows.push_back(row_of(teller, task));
      if (part.empty()) part = rows.back().part;
      if (!shows_rules(task, teller.options.verbose || teller.options.lists_all)) continue;
      for (const RuleResult& rule : task.rules) rows.push_back(row_of(teller, task, rule));
      has_rules = has_rules || !task.rules.empty();
    }
  }
  std::array<std::size_t, 4> widths{};
  for (const TableRow& row : rows)
    for (std::size_t i = 0; i < widths.size(); ++i)
      widths[i] = std::max(widths[i], display_width(row.cells[i]));
  const std::size_t used = 8 + 3 * 3 + widths[1] + widths[2] + widths[3];
  widths[0] = std::min(widths[0], std::max<std::size_t>(teller.columns, used + 16) - used);
  std::string text;
  for (const TableRow& row : rows) {
    std::string line = "  " + row.mark + "  " + pad(shorten(row.cells[0], widths[0]), widths[0]);
    for (std::size_t i = 1; i < widths.size(); ++i)
      line += std::string(3 + widths[i] - display_width(row.cells[i]), ' ') + row.cells[i];
    text += (&row == &rows.front() ? teller.paint.strong(line) : line) + "\n";
  }
  if (!part.empty()) text += "  " + part + "\n";
  if (has_rules) text += "  " + say("report.rules-pay") + "\n";
  return text;
}

std::string lab_lines(const Teller& teller) {
  if (!teller.options.has_totals) return borrowed(teller);
  std::string text;
  for (const LabResult& lab : teller.run.labs)
    text += lab_line(teller, lab) + notes_of(teller, lab);
  text += borrowed(teller);
  const auto seconds = [](std::int64_t ms) {
    return fmt::format("{:.1f}", static_cast<double>(ms) / 1000);
  };
  text += say("report.time", seconds(teller.run.build_ms), seconds(teller.run.run_ms)) + "\n";
  return text;
}

}  // namespace grader
