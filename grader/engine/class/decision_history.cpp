// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/decision_history.hpp>
#include <grader/engine/class/decisions.hpp>
#include <grader/report/printable.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace grader {
namespace {

constexpr std::size_t origin_digits = 6;

std::string assignment_in(const std::string& origin) { return origin.substr(0, origin.find('#')); }

std::string cell_name(const std::string& subject, const std::string& heading,
                      const std::string& text) {
  return fmt::format("{}/{}/{}", subject, heading, text);
}

}  // namespace

// Without the part from "#" on, a spreadsheet would turn lab 01 into 1.
void DecisionHistory::begin(const std::string& assignment, const std::filesystem::path& backups) {
  origins = {in_lower_case(fmt::format("{}#0", fmt::join(listed_words(assignment), "+")))};
  for (const std::filesystem::path& backup : files_under(backups))
    if (backup.extension() == ".csv") note(read_csv(read_text(backup)));
}

// A second grader may run the command too, so a count would not tell their states from ours.
void DecisionHistory::begin_state(const CsvTable& table) {
  const std::string digest = key_of_entry(origins.back() + csv_of(table));
  origins.push_back(assignment_in(origins.back()) + "#" + digest.substr(0, origin_digits));
}

void DecisionHistory::note(const CsvTable& table) {
  if (table.empty()) return;
  const CsvRow& head = table.front();
  const std::size_t key = column_in(head, "key");
  const std::size_t id = column_in(head, "id");
  if (key == head.size() || id == head.size()) return;
  for (std::size_t line = 1; line < table.size(); ++line) {
    const CsvRow& cells = table[line];
    if (cells.size() != head.size()) continue;
    const std::string& subject = cells[cells[key].empty() ? id : key];
    for (std::size_t column = column_in(head, "decision"); column < head.size(); ++column) {
      if (head[column] == revision_heading) break;
      if (cells[column].empty()) continue;
      last_seen[cell_name(subject, head[column], cells[column])] = origins.size() - 1;
    }
  }
}

std::size_t DecisionHistory::state_of(const std::set<std::string>& found) const {
  const auto is_known = [&](const std::string& one) {
    return std::ranges::count(origins, one) > 0;
  };
  if (found.empty() || !std::ranges::all_of(found, is_known)) return 0;
  return static_cast<std::size_t>(std::ranges::find_first_of(origins, found) - origins.begin());
}

bool DecisionHistory::had(const std::string& subject, const std::string& heading,
                          const std::string& text, std::size_t state) const {
  const auto seen = last_seen.find(cell_name(subject, heading, text));
  return seen != last_seen.end() && seen->second >= state;
}

void DecisionHistory::require_own(const std::set<std::string>& found,
                                  const std::filesystem::path& file) const {
  const std::string own = assignment_in(origins.front());
  for (const std::string& origin : found)
    if (assignment_in(origin) != own)
      throw UsageError(
          say("class.decisions-other", file.string(), one_line(assignment_in(origin)), own));
}

}  // namespace grader
