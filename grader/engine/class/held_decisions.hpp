// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The one rule for a teacher's decisions (docs/decisions/0089): a decision is about something that
// the person saw. If that has changed since, the decision is held, and the published grade stays.
//
//   score                   is about an upload and the maximum; 0 fits any maximum
//   accept                  is about an upload
//   a written part's points are about the answer and that part's maximum
//
// Interface:
//   cells_in(row, shown, columns)          the decisions of a row that has no history yet
//   traced_cells(history, entered, ..)     the row of decisions.csv, with what each cell is about
//   settled_cells(cells, held, points)     after --held and --written-points
//   apply_cells(cells, published, latest)  gives both rows their decisions, and notes the held ones
//   answer_digest(row)                     empty if nothing is asked in writing
//
// `latest` is the row that would be published now, with late work and regrades.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/decisions.hpp>

namespace grader {

DecidedCells cells_in(const ClassRow& row, const ClassRow& shown, std::size_t columns);
// REQUIRES: the history has a version.
DecidedCells traced_cells(const RowHistory& history, const std::vector<EnteredCell>& entered,
                          const ClassRow& published, const ClassRow& latest);
DecidedCells settled_cells(DecidedCells cells, const std::string& held, const std::string& points);
void apply_cells(const DecidedCells& cells, ClassRow& published, ClassRow& latest);
std::string answer_digest(const ClassRow& row);

}  // namespace grader
