// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a changed maximum does to the points that a written answer already has.
//
// Interface:
//   decision_for_published(row, decision, maxima)   the decision as it applies to a published row
//   older_parts(from, to)        the parts whose points in `to` were given out of another maximum
//   scale_points(from, to)       converts these in proportion, to two decimals
//   maxima_in_words(from, to)    what happens to each part whose maximum changes
//
// `from` is the published row, and `to` the one that may replace it.
// Invariant: a cell that is edited while a new maximum is held back counts out of the new one. So
// it waits with that maximum, and is never scaled.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/class_rows.hpp>

namespace grader {

Decision decision_for_published(const ClassRow& row, Decision decision,
                                const std::vector<int>& maxima);
std::vector<std::size_t> older_parts(const ClassRow& from, const ClassRow& to);
void scale_points(const ClassRow& from, ClassRow& to);
std::vector<std::string> maxima_in_words(const ClassRow& from, const ClassRow& to);

}  // namespace grader
