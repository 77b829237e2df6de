// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_sheet.hpp>
#include <grader/engine/class/csv.hpp>
#include <grader/engine/class/grade_import.hpp>

#include <algorithm>

namespace grader {
namespace {

using GradedRows = std::vector<const ClassRow*>;

std::string import_heading(const ImportPlan& plan) {
  if (!plan.column.empty()) return plan.column;
  return plan.platform == "moodle" ? "Grade" : say("class.column-title", plan.lab);
}

// Canvas asks for these five columns in this order, and finds a student by the second. The maximum
// is for a new assignment: one that exists keeps its own.
std::string canvas_import(const ImportPlan& plan, const GradedRows& rows) {
  std::string text = csv_line({"Student", "ID", "SIS User ID", "SIS Login ID", "Section",
                               csv_quoted(import_heading(plan))});
  if (plan.column.empty() && !rows.empty())
    text += csv_line({"Points Possible", "", "", "", "", rows.front()->max});
  for (const ClassRow* row : rows)
    text += csv_line({csv_text(row->name), row->id, "", "", "", row->score});
  return text;
}

// Moodle refuses a worksheet without the last column. With no date in it, Moodle replaces a grade
// only if the teacher allows this on the upload's page.
std::string moodle_import(const ImportPlan& plan, const GradedRows& rows) {
  std::string text = csv_line(
      {"Identifier", "Full name", csv_quoted(import_heading(plan)), "Last modified (grade)"});
  for (const ClassRow* row : rows)
    text += csv_line({"Participant " + row->id, csv_text(row->name), row->score, "-"});
  return text;
}

std::string blackboard_import(const ImportPlan& plan, const GradedRows& rows) {
  std::string text = csv_line({csv_quoted("Username"), csv_quoted(import_heading(plan))});
  for (const ClassRow* row : rows) text += csv_line({csv_text(row->id), csv_quoted(row->score)});
  return text;
}

// Moodle's grading worksheet, in any language. Its first cell is "Participant 12". It lists each
// member of a group, where the export has one folder with the group's name and the group's number.
class Worksheet {
 public:
  explicit Worksheet(const ImportPlan& plan) {
    if (!std::filesystem::is_regular_file(plan.worksheet))
      throw UsageError(say("class.no-worksheet", plan.worksheet));
    lines_ = read_csv(read_text(plan.worksheet));
    const CsvRow head = lines_.empty() ? CsvRow() : lines_.front();
    const auto grade = std::find(head.begin(), head.end(), import_heading(plan));
    const auto is_whole = [&](const CsvRow& line) { return line.size() == head.size(); };
    if (grade == head.end() || !std::all_of(lines_.begin(), lines_.end(), is_whole))
      throw UsageError(say("class.bad-worksheet", plan.worksheet, import_heading(plan)));
    grade_ = static_cast<std::size_t>(grade - head.begin());
  }

  [[nodiscard]] std::vector<CsvRow> lines_for(const ClassRow& row, bool is_group) const {
    std::vector<CsvRow> found;
    for (std::size_t i = 1; i < lines_.size(); ++i) {
      const bool is_participant = !row.id.empty() && number_at_end(lines_[i].front()) == row.id;
      if (is_group ? names_group(lines_[i], row.name) : is_participant)
        found.emplace_back(lines_[i])[grade_] = row.score;
    }
    return found;
  }

  [[nodiscard]] const CsvRow& head() const { return lines_.front(); }

 private:
  static std::string number_at_end(const std::string& cell) {
    return cell.substr(cell.find_last_not_of("0123456789") + 1);
  }

  // As Moodle writes a name into the export.
  static std::string as_folder(std::string name) {
    std::replace(name.begin(), name.end(), '_', ' ');
    std::erase_if(name, [](char c) { return has("&<>\"`|':\\/", std::string_view(&c, 1)); });
    return name;
  }

  // The group stands between the full name and the grade.
  [[nodiscard]] bool names_group(const CsvRow& line, const std::string& name) const {
    for (std::size_t i = 2; i < grade_; ++i)
      if (as_folder(line[i]) == as_folder(name)) return true;
    return false;
  }

  std::vector<CsvRow> lines_;
  std::size_t grade_ = 0;
};

std::string worksheet_line(CsvRow cells) {
  for (std::string& cell : cells) cell = csv_quoted(cell);
  return csv_line(cells);
}

// If one row is a group's, all are: no group's number may be taken for a participant's.
void fill_worksheet(const ImportPlan& plan, const ClassRows& all, const GradedRows& rows,
                    GradeImport& result) {
  const Worksheet sheet(plan);
  const bool has_groups = std::any_of(all.begin(), all.end(), [&](const auto& row) {
    return !sheet.lines_for(row.second, true).empty();
  });
  result.text = std::string(utf8_mark) + worksheet_line(sheet.head());
  for (const ClassRow* row : rows) {
    const std::vector<CsvRow> lines = sheet.lines_for(*row, has_groups);
    if (lines.empty()) result.left_out.push_back(say("class.out-worksheet", row->label()));
    for (const CsvRow& line : lines) result.text += worksheet_line(line);
    result.grades += lines.size();
  }
}

// Empty if it is imported.
std::string why_not_imported(const ImportPlan& plan, const ClassRow& row) {
  if (row.score.empty()) return say("class.out-fault", row.label());
  if (row.platform != plan.platform || (!row.is_importable && plan.worksheet.empty()))
    return say("class.out-no-id", row.label());
  if (row.needs_review() && !plan.reviewed.contains(row.id))
    return say("class.out-review", row.label(), review_words(row));
  return "";
}

}  // namespace

void check_import(const ImportPlan& plan) {
  if (!plan.worksheet.empty() && plan.platform != "moodle")
    throw UsageError(say("class.worksheet-alone"));
  if (plan.platform.empty() && !(plan.column.empty() && plan.reviewed.empty()))
    throw UsageError(say("class.for-missing"));
  if (!plan.worksheet.empty()) static_cast<void>(Worksheet(plan));
}

GradeImport grade_import(const ImportPlan& plan, const ClassRows& rows) {
  for (const std::string& id : plan.reviewed)
    if (std::none_of(rows.begin(), rows.end(),
                     [&](const auto& row) { return row.second.id == id; }))
      throw UsageError(say("class.unknown-id", id));
  GradeImport result;
  GradedRows graded;
  for (const ClassRow* row : rows_by_name(rows)) {
    const std::string why = why_not_imported(plan, *row);
    if (why.empty())
      graded.push_back(row);
    else
      result.left_out.push_back(why);
  }
  if (!plan.worksheet.empty()) {
    fill_worksheet(plan, rows, graded, result);
    return result;
  }
  result.grades = graded.size();
  if (plan.platform == "canvas") result.text = canvas_import(plan, graded);
  if (plan.platform == "moodle") result.text = moodle_import(plan, graded);
  if (plan.platform == "blackboard") result.text = blackboard_import(plan, graded);
  return result;
}

}  // namespace grader
