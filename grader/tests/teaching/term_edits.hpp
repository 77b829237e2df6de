// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How the people of a generated term edit its sheets.
//
// Interface:
//   type_cell(world, paper, work, column, meant)   false if the sheet has no such cell
//   clear_cells(world, paper, is_cleared)
//   correct_maxima(world, is_scaled)     what the refusal of a changed maximum asks for
//   spoil(world, sheets, dice)           a mistake for which the run must stop
//
// Invariant: Paper::meant has exactly the cells that people have filled.
// Thread rule: pure.
#pragma once

#include <grader/tests/teaching/term_grader.hpp>

#include <functional>
#include <random>

namespace grader::generated {

class Dice {
 public:
  explicit Dice(unsigned seed) : random_(seed) {}

  std::size_t below(std::size_t bound) { return random_() % bound; }
  bool one_in(std::size_t count) { return below(count) == 0; }
  template <class Value>
  Value among(std::initializer_list<Value> values) {
    return std::data(values)[below(values.size())];
  }
  template <class Range>
  auto& one_of(Range& range) {
    return *std::next(range.begin(), static_cast<std::ptrdiff_t>(below(range.size())));
  }

 private:
  std::mt19937 random_;
};

inline std::size_t column_of(const Sheet& sheet, const std::string& name) {
  const CsvRow& head = sheet.table.front();
  const auto is_it = [&](const std::string& heading) { return heading.starts_with(name); };
  return static_cast<std::size_t>(std::ranges::find_if(head, is_it) - head.begin());
}

inline int max_in(const std::string& heading) {
  const std::size_t at = heading.find("(of ");
  return at == std::string::npos ? 0 : std::stoi(heading.substr(at + 4));
}

// Sheets differ in their spelling, and a different spelling is no different value.
inline std::string spelled(const Sheet& sheet, const std::string& column, const Meant& meant) {
  const bool is_odd = sheet.name.size() > std::string_view("decisions-1.csv").size();
  if (column == "remark") return fmt::format("No. {}", meant.value);
  if (column == "decision" && meant.value == ignore_word) return is_odd ? "Ignore" : "ignore";
  if (column == "decision") return is_odd ? "ACCEPT " : "accept";
  if (meant.is_percentage) return fmt::format("{}%", meant.value);
  return fmt::format("{}{}{}{:02}", meant.value < 0 ? "-" : "", std::abs(meant.value) / 100,
                     is_odd ? ',' : '.', std::abs(meant.value) % 100);
}

// A person finds a row by its stamp, and sees the upload that is stored under that stamp.
inline std::string* cell_in(const World& world, Sheet& sheet, const Work& work,
                            const std::string& column) {
  const std::size_t at = column_of(sheet, column);
  for (std::size_t line = 1; line < sheet.table.size(); ++line) {
    CsvRow& row = sheet.table[line];
    if (at < row.size() && world.stored.at(row.back()) == work) return &row[at];
  }
  return nullptr;
}

inline bool type_cell(const World& world, Paper& paper, const Work& work, const std::string& column,
                      Meant meant) {
  std::string* const cell = cell_in(world, paper.sheet, work, column);
  if (cell == nullptr) return false;
  meant.max = max_in(paper.sheet.table.front().at(column_of(paper.sheet, column)));
  if (meant.max > 0) meant.value = std::min(meant.value, meant.max * 100);
  *cell = spelled(paper.sheet, column, meant);
  paper.meant[{work, column}] = meant;
  return true;
}

inline void clear_cells(const World& world, Paper& paper,
                        const std::function<bool(const Work&, const std::string&)>& is_cleared) {
  std::erase_if(paper.meant, [&](const auto& entry) {
    const auto& [work, column] = entry.first;
    if (!is_cleared(work, column)) return false;
    cell_in(world, paper.sheet, work, column)->clear();
    return true;
  });
}

inline void correct_maxima(World& world, bool is_scaled) {
  for (auto& [name, paper] : world.papers) {
    const auto before = paper.meant;
    for (const auto& [cell, meant] : before) {
      const std::string& column = cell.second;
      const int max = world.max_of(column);
      if (meant.max == max) continue;
      if (max == 0 || !is_scaled) {
        clear_cells(world, paper, [&](const Work&, const auto& one) { return one == column; });
        continue;
      }
      paper.sheet.table.front().at(column_of(paper.sheet, column)) =
          fmt::format("{} (of {})", column, max);
      type_cell(world, paper, cell.first, column, {meant.value * max / meant.max});
    }
  }
}

// Returns the mistake in words, or nothing if the row has no occasion for it.
inline std::string spoil_row(const World& world, Sheet& sheet, Dice& dice) {
  CsvRow& row = sheet.table.at(1 + dice.below(sheet.table.size() - 1));
  CsvRow& second = sheet.table.at(1 + dice.below(sheet.table.size() - 1));
  const Work& work = world.stored.at(row.back());
  const Learner& other = dice.one_of(world.known).second;
  const bool is_other = other.key != world.learners.at(work.learner).key;
  row.at(column_of(sheet, "remark")) = "Good";
  switch (dice.below(6)) {
    case 0:
      if (world.stored.at(second.back()).learner == work.learner) return "";
      std::swap_ranges(row.begin(), row.end() - 1, second.begin());
      return "all columns but the last are sorted";
    case 1:
      row[0] = other.name;
      return is_other ? "a row gets another learner's name" : "";
    case 2:
      row[1] = other.id;
      return is_other && !other.id.empty() ? "a row gets another learner's id" : "";
    case 3:
      row[0] = "Somebody else";
      return other.id.empty() ? "a row without an id gets a stranger's name" : "";
    case 4:
      row.back() = stamp_of(world, work, "02");
      return "a row is pasted from another assignment, for which the same files were handed in";
    default:
      row[0] = world.known.at(world.learners.at(work.learner).key).name;
      row.back().clear();
      return "a filled row loses its stamp";
  }
}

inline std::string spoil_cell(const World& world, Sheet& sheet, Dice& dice) {
  const std::string column = dice.among({"why.md", "score", "adjust", "decision"});
  const std::size_t at = column_of(sheet, column);
  std::string text = dice.one_in(2) ? "-1" : fmt::format("{}.01", max_in(sheet.table.front()[at]));
  if (column == "adjust") text = dice.one_in(2) ? "101%" : std::to_string(-world.max() - 1);
  if (column == "decision") text = "keep";
  sheet.table.back().at(at) = text;
  return fmt::format("somebody types {} as {}", text, column);
}

// REQUIRES: there is a sheet.
inline std::string spoil(const World& world, Sheets& sheets, Dice& dice) {
  Sheet& sheet = dice.one_of(sheets);
  const std::size_t kind = dice.below(12);
  if (kind < 6) return spoil_row(world, sheet, dice);
  if (kind < 10) return spoil_cell(world, sheet, dice);
  if (kind == 10) {
    for (CsvRow& row : sheet.table) row.pop_back();
    return "the column of stamps is deleted";
  }
  Sheet copy = sheet;
  copy.name.insert(copy.name.rfind('.'), " (1)");
  sheets.push_back(copy);
  return "a stray copy is saved as " + copy.name;
}

}  // namespace grader::generated
