// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Which column of decisions.csv holds the points of which written part (docs/decisions/0081).
//
// Interface:
//   columns_for_parts(known, parts)   the columns of the last run, brought up to date. A part is
//                                     known by its questions, and otherwise by its file's name
//   require_older_order(rows, parts)  for results that know their parts only by position: a
//                                     UsageError if the parts may have moved since
//   maxima_of(columns)                by column; 0 for a part that is no longer asked for
//   labels_of(columns)                by column, the files' names; none while the parts are in the
//                                     order of their columns, so that numbers tell them apart
//   column_sentences(maxima, labels)  tell the teacher the column of each labelled part
//
// Invariant: a column never passes to another part, so no cell ever has to move.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/class_rows.hpp>

namespace grader {

struct WrittenColumn {
  std::string file;
  std::string checksum;  // of the questions
  int points = 0;
  int position = -1;  // among the assignment's parts; -1 if it is no longer one of them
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
