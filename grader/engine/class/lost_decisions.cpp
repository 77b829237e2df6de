// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/decisions.hpp>
#include <grader/engine/class/lost_decisions.hpp>
#include <grader/report/printable.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace grader {
namespace {

void list_lost_cells(const std::string& label, const RowVersion& before, const RowVersion& now,
                     std::vector<std::string>& lines) {
  // Only current columns are compared, so a written part that was removed is not reported as lost.
  for (std::size_t column = 0; column < now.cells.size(); ++column) {
    const std::string old = before.cell(column).text;
    const std::string& text = now.cells[column].text;
    if (old.empty() || old == text) continue;
    lines.push_back(one_line(say(text.empty() ? "class.cell-cleared" : "class.cell-changed", label,
                                 heading_of(column), old, text)));
  }
}

}  // namespace

LostDecisions back_up_lost(const std::filesystem::path& folder, const RowHistories& before,
                           const Ledger& ledger, const ClassRows& learners) {
  LostDecisions lost;
  CsvTable table(1, CsvRow{origin_heading, "key", "submission", "id"});
  std::size_t columns = written_column;
  for (const auto& [subject, history] : before)
    columns = std::max(columns, history.back().cells.size());
  for (std::size_t column = 0; column < columns; ++column) table[0].push_back(heading_of(column));
  for (const auto& [subject, history] : before) {
    const bool is_test = is_test_id(subject);
    if (!is_test && !learners.contains(subject)) continue;
    const ClassRow row = is_test ? ClassRow() : learners.at(subject);
    const RowHistory& now = ledger.versions.at(subject);
    for (std::size_t i = history.size(); i < now.size(); ++i)
      list_lost_cells(is_test ? subject : row.label(), now[i - 1], now[i], lost.lines);
    table.push_back({origin_of(ledger.assignment, history), is_test ? "" : key_mark + subject,
                     as_text_cell(row.name), is_test ? subject : as_text_cell(row.id)});
    for (std::size_t column = 0; column < columns; ++column)
      table.back().push_back(history.back().cell(column).text);
  }
  if (lost.lines.empty()) return lost;
  std::ranges::sort(lost.lines);
  for (int number = 1; lost.backup.empty() || std::filesystem::exists(lost.backup); ++number)
    lost.backup = folder / "backups" / fmt::format("decisions-{}.csv", number);
  write_synced(lost.backup, csv_of(table));
  return lost;
}

std::vector<std::filesystem::path> unread_copies(const std::filesystem::path& folder) {
  std::vector<std::filesystem::path> copies;
  for (const auto& entry : std::filesystem::directory_iterator(folder)) {
    const std::string name = in_lower_case(entry.path().filename().string());
    // A spreadsheet's lock file.
    const bool is_lock = name.starts_with('.') || name.starts_with('~');
    if (has(name, "decisions") && name.ends_with(".csv") && name != "decisions.csv" && !is_lock)
      copies.push_back(entry.path());
  }
  std::ranges::sort(copies);
  return copies;
}

}  // namespace grader
