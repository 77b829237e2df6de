// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A teacher's decision applies only to the work that the teacher saw (docs/decisions/0089). If that
// work has changed since, the decision is *held*: it is not applied, and the published grade stays.
//
//   a score          depends on the upload and the maximum; a score of 0 fits any maximum
//   `accept`         depends on the upload
//   written points   depend on the answer and on that written part's maximum
//
// Interface:
//   cells_in(row, shown, columns)          the decisions in `row` as cells, to start the history of
//                                          a row that has none
//   traced_cells(history, entered, ..)     the cells of a row of decisions.csv, each with the work
//                                          that the teacher saw when entering it
//   settled_cells(cells, held, points)     the cells after applying --held and --written-points
//   apply_cells(cells, published, latest)  sets both rows' decisions, and records which are held
//   answer_digest(row)                     a hash of the written answer; empty if none is required
//
// `published` is a learner's row as it was last published. `latest` is the row that would be
// published now, including any late work and regrades.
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
