// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/class/results_table.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>

namespace grader {
namespace {

CsvRow result_cells(const ClassResults& results, const ClassRow& row,
                    const std::map<std::string, Hundredths>& tasks) {
  const Grade& grade = row.grade;
  const std::string tested = text_or_blank(row.upload.tested);
  CsvRow cells = {csv_text(row.name), row.points(), results.term.scale.max().text(),
                  row.waits() ? "" : row.assessment->bonus.text()};
  for (const auto& [task, max] : tasks) {
    const TaskScore* const score = score_in(row, task);
    const bool is_known = score != nullptr && (!row.waits() || score->was_run);
    cells.push_back(is_known ? score->score.text() : "");
  }
  const UploadEntries& typed = entries_of(results.entries.uploads, grade.upload);
  const std::string decision =
      typed.decision.size() == 1 ? decision_word(typed.decision.begin()->first) : "";
  cells.insert(
      cells.end(),
      {csv_text(row.assessment->note), csv_text("reports/" + row.report), csv_text(row.id),
       row.upload.is_late ? "yes" : "", row.reason(), row.waits() ? tested : "", tested, decision,
       csv_text(one_line(grade.remark)), row.time, row.written_points(),
       grade.adjust ? grade.adjust->text() : "", grade.upload, row.is_in_download ? "" : "yes"});
  return cells;
}

}  // namespace

std::vector<const ClassRow*> waiting_first(const std::vector<ClassRow>& rows) {
  std::vector<const ClassRow*> sorted;
  for (const ClassRow& row : rows) sorted.push_back(&row);
  std::ranges::stable_partition(sorted, &ClassRow::waits);
  return sorted;
}

std::map<std::string, Hundredths> tasks_in(const std::vector<ClassRow>& rows) {
  std::map<std::string, Hundredths> tasks;
  for (const ClassRow& row : rows)
    for (const TaskScore& task : row.assessment->tasks)
      if (!row.upload.is_stand_in || !tasks.contains(task.id)) tasks[task.id] = task.max;
  return tasks;
}

const TaskScore* score_in(const ClassRow& row, const std::string& task) {
  const auto found = std::ranges::find(row.assessment->tasks, task, &TaskScore::id);
  return found == row.assessment->tasks.end() ? nullptr : &*found;
}

std::string results_csv(const ClassResults& results) {
  const std::map<std::string, Hundredths> tasks = tasks_in(results.rows);
  CsvRow head = {"submission", "score", "max", "bonus"};
  for (const auto& [task, max] : tasks) head.push_back(task);
  head.insert(head.end(), {"note", "report", "id", "late", "review", "provisional", "tested",
                           "decision", "remark", "time", "written", "adjust", "upload", "missing"});
  std::string text = std::string(utf8_mark) + csv_line(head);
  for (const ClassRow* row : waiting_first(results.rows))
    text += csv_line(result_cells(results, *row, tasks));
  return text;
}

}  // namespace grader
