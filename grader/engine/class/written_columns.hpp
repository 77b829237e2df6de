// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An assignment may have several written parts. This file decides which column of decisions.csv
// holds the points for each part (docs/decisions/0081).
//
// Interface:
//   columns_for_parts(known, parts)   assigns the parts to the columns `known` from the last run,
//                                     and adds columns for new parts. A part is recognised by its
//                                     questions, or failing that by its file's name
//   require_older_order(rows, parts)  for older results, which identify parts only by position:
//                                     throws UsageError if the parts may have been reordered
//   maxima_of(columns)                each column's maximum; 0 for a part that was removed
//   labels_of(columns)                each column's file name. Empty if the parts are in the order
//                                     of their columns, because numbers are then enough
//   column_sentences(maxima, labels)  sentences that tell the teacher each labelled part's column
//
// Invariant: a column is never reassigned to another part, so no cell ever has to move.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/class_rows.hpp>

namespace grader {

struct WrittenColumn {
  std::string file;
  std::string checksum;  // of the questions
  int points = 0;
  int position = -1;  // the part's index in the assignment; -1 if the part was removed
};

using WrittenColumns = std::vector<WrittenColumn>;

WrittenColumns columns_for_parts(const WrittenColumns& known,
                                 const std::vector<WrittenPart>& parts);
void require_older_order(const ClassRows& rows, const std::vector<WrittenPart>& parts);
std::vector<int> maxima_of(const WrittenColumns& columns);
std::vector<std::string> labels_of(const WrittenColumns& columns);
std::vector<std::string> column_sentences(const std::vector<int>& maxima,
                                          const std::vector<std::string>& labels);

}  // namespace grader
