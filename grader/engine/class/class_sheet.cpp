// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/class/class_sheet.hpp>
#include <grader/engine/class/csv.hpp>
#include <grader/report/printable.hpp>
#include <grader/report/told.hpp>

#include <algorithm>
#include <tuple>

namespace grader {
namespace {

// A task of a row that needs review has a score of its own if all of its tests were run.
bool was_run(const ClassRow& row, const std::string& task) {
  return std::none_of(row.verdicts.begin(), row.verdicts.end(), [&](const auto& test) {
    const auto verdict = verdict_of(test.second);
    return test.first.starts_with(task + ".") &&
           (verdict == Verdict::build || verdict == Verdict::refused);
  });
}

CsvRow cells_of(const ClassRow& row, const std::vector<std::string>& tasks) {
  const bool is_open = row.needs_review();
  CsvRow cells = {csv_text(row.name), row.grade(), row.max, is_open ? "" : row.bonus};
  for (const std::string& task : tasks) {
    const TaskScore* const score = score_in(row, task);
    const bool is_known = score != nullptr && (!is_open || was_run(row, task));
    cells.push_back(is_known ? score->score : "");
  }
  cells.push_back(row.hints < 0 ? "" : std::to_string(row.hints));
  cells.push_back(csv_text(row.note));
  cells.push_back(csv_text("reports/" + row.report));
  cells.push_back(csv_text(row.id));
  cells.emplace_back(row.is_late ? "yes" : "");
  cells.push_back(is_open ? row.reason() : "");
  cells.push_back(is_open ? row.score : "");
  cells.insert(cells.end(), {row.score, row.decision.word, csv_text(one_line(row.decision.remark)),
                             csv_text(row.pending), row.time});
  cells.push_back(row.written_points());
  return cells;
}

// Nothing was tried where a stub stands, and nothing can be said where nothing was run.
bool breaks_rule(const std::string& word) {
  const auto verdict = verdict_of(word);
  return verdict && is_red(*verdict) && *verdict != Verdict::build && *verdict != Verdict::refused;
}

}  // namespace

std::vector<const ClassRow*> rows_by_name(const ClassRows& rows) {
  std::vector<const ClassRow*> sorted;
  for (const auto& [key, row] : rows) sorted.push_back(&row);
  std::stable_sort(sorted.begin(), sorted.end(), [&](const ClassRow* a, const ClassRow* b) {
    return std::tuple(!a->needs_review(), in_lower_case(a->name), a->id) <
           std::tuple(!b->needs_review(), in_lower_case(b->name), b->id);
  });
  return sorted;
}

std::vector<std::string> tasks_in(const ClassRows& rows) {
  std::set<std::string> tasks;
  for (const auto& [key, row] : rows)
    for (const TaskScore& task : row.tasks) tasks.insert(task.id);
  return {tasks.begin(), tasks.end()};
}

const TaskScore* score_in(const ClassRow& row, const std::string& task) {
  const auto found = std::find_if(row.tasks.begin(), row.tasks.end(),
                                  [&](const TaskScore& score) { return score.id == task; });
  return found == row.tasks.end() ? nullptr : &*found;
}

std::string class_csv(const ClassRows& rows) {
  const std::vector<std::string> tasks = tasks_in(rows);
  std::vector<std::string> head = {"submission", "score", "max", "bonus"};
  head.insert(head.end(), tasks.begin(), tasks.end());
  head.insert(head.end(), {"hints", "note", "report", "id", "late", "review", "provisional"});
  head.insert(head.end(), {"tested", "decision", "remark", "pending", "time", "written"});
  std::string text = std::string(utf8_mark) + csv_line(head);
  for (const ClassRow* row : rows_by_name(rows)) text += csv_line(cells_of(*row, tasks));
  return text;
}

std::vector<BrokenRule> broken_rules(const Course& course, const ClassRows& rows) {
  std::map<const Rule*, int> counts;
  for (const auto& [key, row] : rows) {
    std::set<const Rule*> broken;
    for (const auto& [id, verdict] : row.verdicts)
      if (const Test* test = course.test(id); test != nullptr && breaks_rule(verdict))
        broken.insert(course.rule(test->rule));
    broken.erase(nullptr);
    for (const Rule* rule : broken) ++counts[rule];
  }
  std::vector<BrokenRule> sorted;
  for (const auto& [rule, count] : counts) sorted.push_back({rule, count});
  std::sort(sorted.begin(), sorted.end(), [](const BrokenRule& a, const BrokenRule& b) {
    return std::pair(-a.submissions, a.rule->id) < std::pair(-b.submissions, b.rule->id);
  });
  return sorted;
}

}  // namespace grader
