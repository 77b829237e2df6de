// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/engine/class/held_decisions.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cmath>

namespace grader {
namespace {

DecisionBasis basis_in(const ClassRow& row, std::size_t column) {
  const std::string code = key_of_entry(row.submission);
  if (column == word_column) return {code, answer_digest(row), ""};
  if (column == score_column) return {code, answer_digest(row), row.max};
  if (column == remark_column || row.written_max_of(column - written_column) == 0) return {};
  return {"", answer_digest(row), std::to_string(row.written_max_of(column - written_column))};
}

bool differs(const std::string& seen, const std::string& now) {
  return !seen.empty() && !now.empty() && seen != now;
}

bool has_other_work(const DecisionBasis& seen, const DecisionBasis& now) {
  return differs(seen.code, now.code) || differs(seen.answer, now.answer);
}

bool is_outdated(const DecidedCell& cell, std::size_t column, const DecisionBasis& now) {
  if (cell.text.empty() || cell.text == "keep") return false;
  const bool fits_any_max = column == score_column && cell.text == "0";
  return has_other_work(cell.basis, now) || (differs(cell.basis.max, now.max) && !fits_any_max);
}

std::string why_outdated(const DecidedCell& cell, std::size_t column) {
  const char* const work = column < written_column ? "class.held-upload" : "class.held-answer";
  return say(has_other_work(cell.basis, cell.shown) ? work : "class.held-max", heading_of(column),
             cell.text, cell.basis.max, cell.shown.max);
}

std::string scaled_points(const DecidedCell& cell) {
  const auto hundredths = [](const std::string& text) -> std::int64_t {
    return std::llround(std::stod(text) * 100);
  };
  if (!differs(cell.basis.max, cell.shown.max) || cell.basis.max == "0") return cell.text;
  const std::int64_t product = hundredths(cell.text) * hundredths(cell.shown.max);
  return Points(product, 100 * hundredths(cell.basis.max)).text();
}

}  // namespace

// Only the files' contents are hashed, so renaming a file does not change the answer.
std::string answer_digest(const ClassRow& row) {
  std::set<std::string> checksums;
  for (const WrittenFile& file : row.files)
    if (!file.checksum.empty()) checksums.insert(file.checksum);
  return row.written_max.empty() ? "" : key_of_entry(fmt::format("{}", fmt::join(checksums, " ")));
}

DecidedCells cells_in(const ClassRow& row, const ClassRow& shown, std::size_t columns) {
  DecidedCells cells;
  for (std::size_t column = 0; column < columns; ++column)
    cells.push_back({row.decision.cell(column), basis_in(row, column), basis_in(shown, column)});
  return cells;
}

// A row's origin says which version of the row the teacher edited (decision_history.hpp). A row
// without an origin was just added by hand, so it is based on the newest version. A row with an
// unknown origin could be of any age, so it is taken to be based on the oldest version.
DecidedCells traced_cells(const RowHistory& history, const std::vector<EnteredCell>& entered,
                          const ClassRow& published, const ClassRow& latest) {
  DecidedCells cells;
  for (std::size_t column = 0; column < entered.size(); ++column) {
    const auto& [text, origin, says_keep] = entered[column];
    const RowVersion& base =
        origin.empty() ? history.back() : history[base_of(history, origin).value_or(0)];
    const DecidedCell last = history.back().cell(column);
    const DecidedCell before = text == last.text ? last : base.cell(column);
    const DecisionBasis now = basis_in(latest, column);
    DecisionBasis seen = before.basis;
    if (text != before.text && !text.empty()) {
      seen = before.shown;
      const bool refuses_it = says_keep && base.cell(word_column).text != "keep";
      if (refuses_it && !has_other_work(seen, last.shown))
        seen = {basis_in(published, column).code, basis_in(published, column).answer, seen.max};
      if (!seen.max.empty() && std::stod(text) > std::stod(seen.max)) seen.max = now.max;
    }
    for (const auto field : {&DecisionBasis::code, &DecisionBasis::answer, &DecisionBasis::max})
      if ((seen.*field).empty() || text.empty()) seen.*field = now.*field;
    cells.push_back({text, seen, now});
  }
  return cells;
}

DecidedCells settled_cells(DecidedCells cells, const std::string& held, const std::string& points) {
  for (std::size_t column = 0; column < cells.size(); ++column) {
    DecidedCell& cell = cells[column];
    const bool is_rescaled = !points.empty() && !has_other_work(cell.basis, cell.shown);
    if (!is_outdated(cell, column, cell.shown) || (!is_rescaled && held.empty())) continue;
    if (points == "scale") cell.text = scaled_points(cell);
    if (!is_rescaled && held == "drop") cell.text.clear();
    cell.basis = cell.shown;
  }
  return cells;
}

// Copies each decision in `cells` into both rows, unless it is held. A decision about work that is
// not published yet goes only into `latest`, and `published` keeps its earlier decision.
void apply_cells(const DecidedCells& cells, ClassRow& published, ClassRow& latest) {
  const bool had_grade = !published.needs_review();
  if (published.decision.word == "keep") published.decision.word.clear();
  published.held.clear();
  for (std::size_t column = 0; column < cells.size(); ++column) {
    const DecidedCell& cell = cells[column];
    const bool is_held = is_outdated(cell, column, cell.shown);
    if (is_held) published.held.push_back(why_outdated(cell, column));
    latest.decision.set_cell(column, is_held ? "" : cell.text);
    if (!is_held && !is_outdated(cell, column, basis_in(published, column)))
      published.decision.set_cell(column, cell.text);
  }
  published.is_unsettled = !published.held.empty() && published.decision.score.empty() &&
                           (!had_grade || published.needs_review());
}

}  // namespace grader
