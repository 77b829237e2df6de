// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// One run of `class` in a generated term, with all checks that follow it.
//
// Interface:
//   is_refused(world, download, sheets)
//   run_class(world, download, options)   returns the grades, or nothing if the sheets are refused
//
// Both throw Broken. Thread rule: one thread.
#pragma once

#include <grader/tests/teaching/term_grader.hpp>
#include <grader/tests/teaching/term_oracle.hpp>

namespace grader::generated {

struct RunOptions {
  std::string grader;  // as with --sheet
  bool has_gradebook = false;
  bool is_stopped = false;  // after it has created its sheets
};

using Grades = std::map<std::string, std::optional<Hundredths>>;  // by the learner's key

inline Grades grades_in(const ClassResults& results) {
  Grades grades;
  for (const ClassRow& row : results.rows) grades[row.key] = row.grade.points;
  return grades;
}

inline bool is_refused(const World& world, const Works& download, const Sheets& sheets) {
  try {
    read_entries(unjudged_term(world, download), sheets);
    return false;
  } catch (const UsageError&) {
    return true;
  }
}

inline void create_sheets(World& world, ClassResults& results, const std::string& second_grader) {
  const auto create = [&](const std::optional<Sheet>& sheet) {
    if (!sheet) return;
    demand(world.taken.insert(sheet->name).second, "invariant 1: no run changes a sheet");
    world.papers[sheet->name] = {*sheet};
    results.entries = read_entries(results.term, sheets_of(world));
  };
  create(numbered_sheet(results.term, results.entries, world.taken));
  if (!second_grader.empty())
    create(graders_sheet(second_grader, results.term, results.entries, world.taken));
  demand(!numbered_sheet(results.term, results.entries, world.taken),
         "invariant 3: a repeated run creates no sheet");
}

inline void check_independence(const World& world, const Works& download, const Grades& grades) {
  Sheets sheets = sheets_of(world);
  const Works& earlier = world.downloads.at(world.log.lines().size() % world.downloads.size());
  for (const auto& [key, points] : grades_in(graded(world, earlier, sheets)))
    demand(!points || !grades.at(key) || points == grades.at(key),
           "invariant 4: an earlier download gives no graded learner another number");
  std::ranges::reverse(sheets);
  for (Sheet& sheet : sheets) std::reverse(sheet.table.begin() + 1, sheet.table.end());
  demand(grades_in(graded(world, download, sheets, true)) == grades,
         "invariants 2 and 3: a repeated run gives the same grades, in any order");
}

inline void log_run(World& world, const ClassResults& results) {
  world.log.note_cells(results.entries.cells);
  for (const ClassRow& row : results.rows) world.log.note({Logged::grade, row.key, row.points()});
  using Cell = std::tuple<std::string, Work, std::string>;
  std::set<Cell> logged_cells;
  std::map<std::string, std::string> logged_grades;
  for (const LogLine& line : world.log.lines()) {
    demand(line.from != line.to, "invariant 3: the log has only changes");
    if (line.kind == Logged::grade) logged_grades[line.learner] = line.to;
    if (line.kind != Logged::cell) continue;
    const Cell cell = {line.sheet, world.stored.at(line.subject), line.column};
    logged_cells.insert(cell);
    if (line.to.empty()) logged_cells.erase(cell);
  }
  std::set<Cell> filled;
  for (const auto& [name, paper] : world.papers)
    for (const auto& [cell, meant] : paper.meant) filled.insert({name, cell.first, cell.second});
  demand(logged_cells == filled, "invariant 3: the log has every change of a cell");
  for (const ClassRow& row : results.rows)
    demand(logged_grades[row.key] == row.points(), "invariant 3: the log has every grade");
}

inline std::optional<Grades> run_class(World& world, const Works& download,
                                       const RunOptions& options) {
  for (const auto& [learner, work] : download) store(world, work);
  if (std::ranges::count(world.downloads, download) == 0) world.downloads.push_back(download);
  const TermOracle oracle(world, download);
  if (oracle.has_stale_points()) {
    demand(is_refused(world, download, sheets_of(world)),
           "invariant 5: points for another maximum or an unknown part stop the run");
    return std::nullopt;
  }
  ClassResults results = graded(world, download, sheets_of(world));
  demand(results.entries.unread.empty(), "sheets: every entry in its own column counts");
  create_sheets(world, results, options.grader);
  if (options.is_stopped) return grades_in(results);
  results.log = world.log;
  world.exported = canvas_grades(world, results, options.has_gradebook);
  for (std::size_t learner = 0; learner < learner_count; ++learner) {
    const auto row = std::ranges::find(results.rows, world.learners.at(learner).key, &Learner::key);
    if (row == results.rows.end()) continue;
    oracle.check_grade(learner, row->grade);
    oracle.check_export(learner, row->grade, options.has_gradebook);
    if (row->waits()) continue;
    world.logged.at(learner).insert(static_cast<int>(row->grade.points->count));
  }
  log_run(world, results);
  check_independence(world, download, grades_in(results));
  return grades_in(results);
}

}  // namespace grader::generated
