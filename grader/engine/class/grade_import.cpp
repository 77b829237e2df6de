// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/grade_import.hpp>
#include <grader/engine/class/worksheet.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>

namespace grader {
namespace {

// Canvas requires these five columns in this order, and finds a student by the column "ID". The
// maximum is written only for a new assignment, because an existing assignment keeps its own.
std::string canvas_import(const ImportPlan& plan, const GradedRows& rows, Hundredths max) {
  std::string text = csv_line({"Student", "ID", "SIS User ID", "SIS Login ID", "Section",
                               csv_quoted(import_heading(plan))});
  if (plan.column.empty() && !rows.empty())
    text += csv_line({"Points Possible", "", "", "", "", max.text()});
  for (const ClassRow* row : rows)
    text += csv_line({csv_text(row->name), row->id, "", "", "", row->points()});
  return text;
}

std::string blackboard_import(const ImportPlan& plan, const GradedRows& rows) {
  std::string text = csv_line({csv_quoted("Username"), csv_quoted(import_heading(plan))});
  for (const ClassRow* row : rows) text += csv_line({csv_text(row->id), csv_quoted(row->points())});
  return text;
}

// Canvas heads a column "Lab 1 (4711)", and Blackboard "Lab 1 [Total Pts: 40 Score] |4711".
std::vector<std::size_t> gradebook_columns(const ImportPlan& plan) {
  const CsvRow& head = plan.roster.front();
  if (const std::size_t exact = column_in(head, import_heading(plan)); exact < head.size())
    return {exact};
  const CsvRow names = plan.column.empty() ? CsvRow{import_heading(plan), plan.lab, plan.title}
                                           : CsvRow{plan.column};
  std::vector<std::size_t> found;
  std::vector<std::size_t> similar;  // such as "Lab 1: Boxes" for the assignment "boxes"
  for (std::size_t column = 0; column < head.size(); ++column) {
    const std::size_t end = head[column].rfind(plan.platform == "canvas" ? " (" : " [");
    if (end == 0 || end == std::string::npos) continue;
    if (column_in(names, head[column].substr(0, end)) < names.size()) found.push_back(column);
    if (plan.column.empty() && has(in_lower_case(head[column].substr(0, end)), plan.lab))
      similar.push_back(column);
  }
  return found.empty() ? similar : found;
}

// The grades that the platform shows, by the learner's id in lower case.
std::map<std::string, std::string> gradebook_cells(const ImportPlan& plan, Hundredths max,
                                                   GradeImport& result) {
  if (plan.roster.empty()) return {};
  const std::size_t ids =
      column_in(plan.roster.front(), plan.platform == "canvas" ? "ID" : "Username");
  const std::vector<std::size_t> columns = gradebook_columns(plan);
  const bool is_gradebook =
      ids < plan.roster.front().size() &&
      std::ranges::any_of(plan.roster.front(), [](const std::string& heading) {
        return heading.ends_with(')') || has(heading, "] |");
      });
  if (is_gradebook && columns.size() != 1 && !plan.column.empty())
    throw UsageError(say("class.gradebook-lacks", plan.column));
  if (ids == plan.roster.front().size() || columns.size() != 1) {
    result.notes.push_back(say("class.gradebook-no-column", import_heading(plan)));
    return {};
  }
  if (plan.column.empty())
    result.notes.push_back(
        say("class.gradebook-column", one_line(plan.roster.front()[columns[0]])));
  for (const CsvRow& row : plan.roster) {
    const std::optional<Hundredths> there = hundredths_in(row[columns[0]]);
    if (without_margins(row.front()) == "Points Possible" && there && there != max)
      result.notes.push_back(say("class.gradebook-max", there->text(), max.text()));
  }
  std::map<std::string, std::string> cells;
  for (const CsvRow& row : plan.roster) cells[in_lower_case(id_in(row[ids]))] = row[columns[0]];
  return cells;
}

std::map<std::string, std::string> worksheet_cells(const ImportPlan& plan) {
  std::map<std::string, std::string> cells;
  const std::size_t column = column_in(plan.worksheet.front(), import_heading(plan));
  for (const CsvRow& row : plan.worksheet) cells[row.front()] = row.at(column);
  return cells;
}

// The row "Points Possible" has no id.
bool has_any_grade(const std::map<std::string, std::string>& cells) {
  return std::ranges::any_of(
      cells, [](const auto& cell) { return !cell.first.empty() && hundredths_in(cell.second); });
}

// A spreadsheet drops the leading zeros of an id.
std::string cell_of_id(const std::map<std::string, std::string>& cells, std::string id) {
  id = in_lower_case(id);
  if (!cells.contains(id)) id.erase(0, id.find_first_not_of('0'));
  return cells.contains(id) ? cells.at(id) : "";
}

}  // namespace

std::string import_heading(const ImportPlan& plan) {
  if (!plan.column.empty()) return plan.column;
  return plan.platform == "moodle" ? "Grade" : say("class.column-title", plan.lab);
}

bool may_replace_grade(const ClassResults& results, const ClassRow& row, const std::string& label,
                       const std::string& shown, GradeImport& result) {
  const std::set<Hundredths> logged = results.log.grades_of(row.key);
  if (export_of(row.grade, row.is_in_download, shown, logged) == Export::yes) {
    const std::string there = is_blank_grade(shown) ? say("class.log-no-grade") : one_line(shown);
    if (hundredths_in(shown) != row.grade.points)
      result.replaced.emplace_back(&row, say("class.replaced", label, there, row.points()));
    return true;
  }
  if (!hundredths_in(shown))  // such as Canvas' "EX", which no score can match
    result.notes.push_back(say("class.out-excused", label, one_line(shown), row.points()));
  else
    result.graded_there.emplace_back(
        &row, say("class.out-graded", label, one_line(shown), row.points(),
                  row_to_fill(results.entries, row.grade.upload, "score").text()));
  return false;
}

GradeImport grade_import(const ImportPlan& plan, const ClassResults& results) {
  GradeImport result;
  const bool is_moodle = plan.platform == "moodle";
  const std::map<std::string, std::string> shown =
      is_moodle ? worksheet_cells(plan) : gradebook_cells(plan, results.term.scale.max(), result);
  std::optional<Worksheet> worksheet;
  if (is_moodle) worksheet.emplace(plan.worksheet, import_heading(plan), results.term.learners);
  GradedRows graded;
  for (const ClassRow& row : results.rows) {
    const std::string cell = is_moodle ? worksheet->grade_of(row) : cell_of_id(shown, row.id);
    if (!is_blank_grade(cell)) result.platform_grades[row.key] = cell;
    if (export_of(row.grade, row.is_in_download, "", {}) != Export::yes) continue;
    if (row.platform != plan.platform || (!row.is_importable && !is_moodle))
      result.left_out.emplace_back(&row, say("class.out-no-id", row.label(), row.points()));
    else if (is_moodle || may_replace_grade(results, row, row.label(), cell, result))
      graded.push_back(&row);  // the worksheet asks for each member of a group
  }
  if (is_moodle) worksheet->fill(results, graded, result);
  // A first import fills an empty column. Later, an empty cell may have been cleared on purpose.
  if (!has_any_grade(shown)) result.replaced.clear();
  if (is_moodle) return result;
  result.grades = graded.size();
  result.rows = graded;
  result.text = plan.platform == "canvas" ? canvas_import(plan, graded, results.term.scale.max())
                                          : blackboard_import(plan, graded);
  return result;
}

}  // namespace grader
