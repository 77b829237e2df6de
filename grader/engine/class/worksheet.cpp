// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/worksheet.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>

namespace grader {
namespace {

std::string number_at_end(const std::string& cell) {
  return cell.substr(cell.find_last_not_of("0123456789") + 1);
}

// Converts a name to the form that it has in the name of an exported folder. Moodle escapes the
// name for HTML, and then removes the characters that a file name can't have: "&" becomes "amp;".
std::string as_moodle_folder(std::string name) {
  for (const std::string_view entity : {"amp;", "lt;", "gt;", "quot;", "#039;"})
    while (has(name, entity)) name.erase(name.find(entity), entity.size());
  std::replace(name.begin(), name.end(), '_', ' ');
  std::erase_if(name, [](char c) { return has("&<>\"`|':\\/", std::string_view(&c, 1)); });
  return without_margins(name);
}

// Has somebody reordered the columns? The headings may be in any language, so this file finds these
// columns by their positions, which Moodle keeps the same in every language.
bool has_moved_columns(const CsvRow& head) {
  const auto is_outside = [&](const char* heading, std::size_t first, std::size_t last) {
    const std::size_t at = column_in(head, heading);
    return at < head.size() && (at < first || at > last);
  };
  return is_outside("Identifier", 0, 0) || is_outside("Full name", 1, 1) ||
         is_outside("Group", 2, column_in(head, "Grade"));
}

}  // namespace

CsvTable read_worksheet(const std::filesystem::path& file, const std::string& column,
                        const std::string& encoding) {
  const CsvRow headings = {column,
                           "Identifier",
                           "Full name",
                           "Email address",
                           "Status",
                           "Group",
                           "Grade",
                           "Maximum grade",
                           "Scale",
                           "Grade can be changed",
                           "Last modified (submission)",
                           "Last modified (grade)",
                           "Feedback comments"};
  CsvTable table = read_table(file, encoding, headings);
  if (has_moved_columns(table.front())) throw UsageError(say("class.moved-columns", file.string()));
  for (CsvRow& cells : table) {
    for (std::string& cell : cells) cell = without_margins(cell);
    const std::size_t number = std::min(cells[0].find_first_of("0123456789"), cells[0].size());
    cells[0] = cells[0].substr(0, number) + id_in(cells[0].substr(number));
    if (number == 0 && !cells[0].empty() && column_in(table.front(), "Identifier") == 0)
      cells[0].insert(0, "Participant ");
  }
  for (std::size_t i = 1; i < headings.size(); ++i)  // headings[0] is the value of --column
    if (const std::size_t at = column_in(table.front(), headings[i]); at < table.front().size())
      table.front()[at] = headings[i];
  return table;
}

std::string worksheet_comment(const ClassRow& row, Hundredths max) {
  return markup_of(one_line(say("class.comment", row.points(), max.text(), row.grade.remark)));
}

Worksheet::Worksheet(const CsvTable& table, const std::string& column, const Learners& learners)
    : table_(table), learners_(learners), grade_(column_in(table.front(), column)) {
  for (std::size_t line = 1; line < table.size(); ++line) {
    const std::string number = number_at_end(table[line].front());
    if (number.empty()) continue;
    participants_.emplace(number, line);
    // The group's column lies somewhere between the full name and the grade.
    for (std::size_t i = 2; i < grade_; ++i)
      groups_[as_moodle_folder(table[line][i])][table[line][i]].push_back(line);
  }
  groups_.erase("");
  has_groups_ = std::any_of(learners.begin(), learners.end(), [&](const auto& row) {
    return row.second.platform == "moodle" && groups_.contains(as_moodle_folder(row.second.name));
  });
}

std::string Worksheet::cell(std::size_t line, const char* heading) const {
  const std::size_t column = column_in(table_.front(), heading);
  return column < table_[line].size() ? table_[line][column] : "";
}

std::string Worksheet::label(std::size_t line) const {
  const bool has_names =
      grade_ > 1 && table_.front()[1] != "Status";  // an anonymous worksheet has no names
  const CsvRow& cells = table_[line];
  return one_line(has_names ? cells[1] + " (" + number_at_end(cells[0]) + ")" : cells[0]);
}

// Before 4.1, Moodle exported a folder "Group-Full Name" for each member.
bool Worksheet::has_name_of(std::size_t line, const Learner& row) const {
  const std::string name = as_moodle_folder(row.name);
  return grade_ < 2 || table_[line][0].starts_with(name.substr(name.rfind('-') + 1)) ||
         has(name, as_moodle_folder(table_[line][1]));
}

std::vector<std::size_t> Worksheet::lines_for(const Learner& row) const {
  if (row.platform != "moodle") return {};
  if (has_groups_) {
    const auto group = groups_.find(as_moodle_folder(row.name));
    if (group == groups_.end() || group->second.size() > 1) return {};
    return group->second.begin()->second;
  }
  const auto found = participants_.find(row.id);
  if (found == participants_.end()) return {};
  const std::size_t line = found->second;
  if (!cell(line, "Group").empty() && !has_name_of(line, row)) return {};
  return {line};
}

// Only the English words for a status are known, so in another language the teacher has to look.
bool Worksheet::mark(const Learner& learner, HandedIn& submission) const {
  const bool is_english = table_.front().front() == "Identifier" && !cell(0, "Status").empty();
  if (!is_english) submission.doubt = "status";
  bool is_listed = false;
  for (const std::size_t line : lines_for(learner)) {
    const std::string status = cell(line, "Status");
    submission.modified = cell(line, "Last modified (submission)");
    if (has(status, " late")) submission.is_late = true;
    if (status.starts_with("Draft")) submission.is_draft = true;
    is_listed = is_listed || !status.starts_with("No submission");
  }
  return is_listed;
}

std::string Worksheet::grade_of(const Learner& learner) const {
  const std::vector<std::size_t> lines = lines_for(learner);
  return lines.empty() ? "" : table_[lines.front()][grade_];
}

std::vector<std::string> Worksheet::absent() const {
  std::set<std::size_t> present;
  for (const auto& [key, row] : learners_)
    for (const std::size_t line : lines_for(row)) present.insert(line);
  std::vector<std::string> names;
  for (const auto& [number, line] : participants_)
    if (!present.contains(line)) names.push_back(label(line));
  return names;
}

// The maximum is in the column after the grade. Moodle silently skips a grade above that maximum.
void Worksheet::compare_maxima(Hundredths max, std::vector<std::string>& notes) const {
  if (table_.size() < 2 || grade_ + 1 == table_.front().size()) return;
  const std::optional<Hundredths> there = hundredths_in(table_[1][grade_ + 1]);
  if (!there || there == max) return;
  if (there < max) throw UsageError(say("class.worksheet-max-low", there->text(), max.text()));
  notes.push_back(say("class.worksheet-max-high", there->text(), max.text()));
}

// Returns why Moodle would skip this line, or "" if Moodle accepts it. In every language, the
// grade's column is followed by these columns: the maximum grade, or instead a scale with one value
// per line; the state of the marking workflow, if one is used; and whether the grade can be
// changed.
std::string Worksheet::why_skipped(std::size_t line, const ClassRow& row) const {
  CsvRow cells = table_[line];
  cells.resize(cells.size() + 3);
  // A cell with line breaks could be a scale or a feedback comment. It is taken to be a scale if
  // the first and the last row have the same text in that column.
  const bool has_scale =
      has(cells[grade_ + 1], "\n") && table_[1][grade_ + 1] == table_.back()[grade_ + 1];
  if (has_scale || !cell(line, "Scale").empty())
    return say("class.out-scale", label(line), row.points());
  for (const std::string& word :
       {cell(line, "Grade can be changed"), cells[grade_ + 2], cells[grade_ + 3]})
    if (has("|no|nein|non|nee|nej|nei|nie|ne|não|Нет|否|いいえ|아니오|",
            "|" + in_lower_case(word) + "|"))
      return say("class.out-locked", label(line), row.points());
  return "";
}

bool Worksheet::fill_line(const ClassResults& results, std::size_t line, const ClassRow& row,
                          CsvTable& filled, GradeImport& result) const {
  if (const std::string why = why_skipped(line, row); !why.empty()) {
    result.left_out.emplace_back(&row, why);
    return false;
  }
  CsvRow cells = table_[line];
  if (!may_replace_grade(results, row, label(line), cells[grade_], result)) return false;
  if (!has_groups_ && !has_name_of(line, row))
    result.notes.push_back(say("class.worksheet-other-name", row.label(), label(line)));
  cells[grade_] = row.points();
  const std::set<std::string> ours = results.log.comments_of(row.key);
  const std::size_t comment = column_in(table_.front(), "Feedback comments");
  if (comment < cells.size() && (cells[comment].empty() || ours.contains(cells[comment]) ||
                                 ours.contains(cells[comment] + " ")))
    cells[comment] = worksheet_comment(row, results.term.scale.max());
  else if (comment < cells.size() && hundredths_in(table_[line][grade_]) != row.grade.points)
    result.notes.push_back(say("class.worksheet-comment", label(line), row.points()));
  filled.push_back(std::move(cells));
  return true;
}

void Worksheet::fill(const ClassResults& results, const GradedRows& rows,
                     GradeImport& result) const {
  CsvTable filled(1, table_.front());
  for (const ClassRow* row : rows) {
    const std::vector<std::size_t> lines = lines_for(*row);
    std::size_t count = 0;
    for (const std::size_t line : lines)
      count += fill_line(results, line, *row, filled, result) ? 1 : 0;
    if (count > 0) (count == lines.size() ? result.rows : result.partly).push_back(row);
  }
  result.grades = filled.size() - 1;
  result.text = csv_of(filled);
}

}  // namespace grader
