// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/class/class_sheet.hpp>
#include <grader/engine/class/csv.hpp>
#include <grader/engine/class/grade_import.hpp>
#include <grader/engine/class/worksheet.hpp>

#include <algorithm>

namespace grader {
namespace {

// Canvas requires these five columns in this order, and finds a student by the column "ID". The
// maximum is written only for a new assignment, because an existing assignment keeps its own.
std::string canvas_import(const ImportPlan& plan, const GradedRows& rows) {
  std::string text = csv_line({"Student", "ID", "SIS User ID", "SIS Login ID", "Section",
                               csv_quoted(import_heading(plan))});
  if (plan.column.empty() && !rows.empty())
    text += csv_line({"Points Possible", "", "", "", "", rows.front()->max});
  for (const ClassRow* row : rows)
    text += csv_line({csv_text(row->name), row->id, "", "", "", row->grade()});
  return text;
}

// Moodle refuses a worksheet without the column "Last modified (grade)". The column has no date
// here, so Moodle overwrites an existing grade only if the teacher allows that on the upload page.
std::string moodle_import(const ImportPlan& plan, const GradedRows& rows) {
  std::string text = csv_line(
      {"Identifier", "Full name", csv_quoted(import_heading(plan)), "Last modified (grade)"});
  for (const ClassRow* row : rows)
    text += csv_line({"Participant " + row->id, csv_text(row->name), row->grade(), "-"});
  return text;
}

std::string blackboard_import(const ImportPlan& plan, const GradedRows& rows) {
  std::string text = csv_line({csv_quoted("Username"), csv_quoted(import_heading(plan))});
  for (const ClassRow* row : rows) text += csv_line({csv_text(row->id), csv_quoted(row->grade())});
  return text;
}

// All grades in one gradebook column must be out of the same maximum, so this picks the most common
// one. In a tie, it prefers the maximum of the rows with a pending change. Those rows still have
// their old grade, so the column keeps its old maximum.
std::string maximum_of_column(const ClassRows& rows) {
  // Maps a maximum to its number of grades, and to how many of those have a pending change.
  std::map<std::string, std::pair<int, int>> counts;
  for (const auto& [key, row] : rows) {
    if (row.needs_review() || row.max.empty()) continue;
    ++counts[row.max].first;
    if (!row.pending.empty()) ++counts[row.max].second;
  }
  const auto most =
      std::ranges::max_element(counts, {}, [](const auto& one) { return one.second; });
  return most == counts.end() ? "" : most->first;
}

// The reason why the row is left out of the import, or "" if it is imported.
std::string why_not_imported(const ImportPlan& plan, const ClassRow& row, const std::string& max) {
  if (row.score.empty() && row.needs_review()) return say("class.out-fault", row.label());
  if (row.platform != plan.platform || (!row.is_importable && plan.worksheet.empty()))
    return say("class.out-no-id", row.label());
  if (row.needs_review()) return say("class.out-review", row.label(), review_words(row));
  if (!row.max.empty() && row.max != max)
    return say("class.out-maximum", row.label(), row.grade(), row.max, max);
  return "";
}

}  // namespace

std::string import_heading(const ImportPlan& plan) {
  if (!plan.column.empty()) return plan.column;
  return plan.platform == "moodle" ? "Grade" : say("class.column-title", plan.lab);
}

GradeImport grade_import(const ImportPlan& plan, const ClassRows& rows) {
  GradeImport result;
  GradedRows graded;
  const std::string max = maximum_of_column(rows);
  for (const ClassRow* row : rows_by_name(rows)) {
    // A row that waits only for written points, or for a held decision to be settled, is skipped
    // without a message, because the summary reports such rows separately.
    if (row->needs_review() && !row->is_provisional()) continue;
    const std::string why = why_not_imported(plan, *row, max);
    if (why.empty())
      graded.push_back(row);
    else
      result.left_out.push_back(why);
  }
  if (!plan.worksheet.empty()) {
    Worksheet(plan.worksheet, import_heading(plan), rows).fill(graded, result);
    return result;
  }
  result.grades = graded.size();
  result.rows = graded;
  if (plan.platform == "canvas") result.text = canvas_import(plan, graded);
  if (plan.platform == "moodle") result.text = moodle_import(plan, graded);
  if (plan.platform == "blackboard") result.text = blackboard_import(plan, graded);
  return result;
}

}  // namespace grader
