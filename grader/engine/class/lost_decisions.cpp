// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/decisions.hpp>
#include <grader/engine/class/lost_decisions.hpp>
#include <grader/report/printable.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace grader {
namespace {

// The columns of decision_table(). A dropped test has an id and no key.
constexpr std::size_t key_column = 0;
constexpr std::size_t name_column = 1;
constexpr std::size_t id_column = 2;
constexpr std::size_t first_decided_column = 3;

const std::string& subject_of(const CsvRow& cells) {
  return cells.at(cells.at(key_column).empty() ? id_column : key_column);
}

std::string subject_in_words(const CsvRow& cells) {
  const std::string& name = cells.at(name_column);
  const std::string& id = cells.at(id_column);
  return name.empty() || id.empty() ? name + id : name + " (" + id + ")";
}

std::vector<std::string> lost_cells(const CsvTable& before, const CsvTable& now) {
  std::map<std::string, const CsvRow*> current;
  for (const CsvRow& cells : now) current[subject_of(cells)] = &cells;
  std::vector<std::string> lines;
  for (std::size_t row = 1; row < before.size(); ++row) {
    const CsvRow& old = before[row];
    const auto same = current.find(subject_of(old));
    // The column of a written part that no longer counts is not read.
    const std::size_t columns = std::min(old.size(), now.front().size());
    for (std::size_t column = first_decided_column; column < columns; ++column) {
      if (before.front()[column] == revision_heading) break;
      const std::string text = same == current.end() ? "" : same->second->at(column);
      if (old[column].empty() || old[column] == text) continue;
      lines.push_back(one_line(say(text.empty() ? "class.cell-cleared" : "class.cell-changed",
                                   subject_in_words(old), now.front()[column], old[column], text)));
    }
  }
  std::ranges::sort(lines);
  return lines;
}

}  // namespace

LostDecisions back_up_lost(const std::filesystem::path& folder, const CsvTable& before,
                           const CsvTable& now) {
  LostDecisions lost{{}, lost_cells(before, now)};
  if (lost.lines.empty()) return lost;
  for (int number = 1; lost.backup.empty() || std::filesystem::exists(lost.backup); ++number)
    lost.backup = folder / "backups" / fmt::format("decisions-{}.csv", number);
  write_synced(lost.backup, csv_of(before));
  return lost;
}

std::vector<std::filesystem::path> unread_copies(const std::filesystem::path& folder) {
  std::vector<std::filesystem::path> copies;
  for (const auto& entry : std::filesystem::directory_iterator(folder)) {
    const std::string name = in_lower_case(entry.path().filename().string());
    const bool is_lock = name.starts_with('.') || name.starts_with('~');  // a spreadsheet's
    if (has(name, "decisions") && name.ends_with(".csv") && name != "decisions.csv" && !is_lock)
      copies.push_back(entry.path());
  }
  std::ranges::sort(copies);
  return copies;
}

}  // namespace grader
