// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a changed maximum does to the points that the teacher has given: those of a written answer,
// and a score that replaces the whole grade.
//
// Interface:
//   decision_for_published(row, decision, maxima, max)   as it applies to a published row, if the
//                                written parts and the whole grade now have these maxima
//   changed_parts(before, now)   the parts that both have, with different maxima
//   has_other_max(from, to)      of the whole grade
//   has_older_points(from, to)   does `to` have points that were given out of other written maxima?
//   scaled_cells(from, to)       all points given out of another maximum, converted in proportion
//   maxima_in_words(from, to)    what happens to each part whose maximum changes
//   score_in_words(from, to)     what happens to the teacher's score; empty if its maximum stays
//
// `from` is the published row, and `to` the one that may replace it.
// Invariant: a cell that is edited while a new maximum is held back counts out of the new one. So
// it waits with that maximum, and is never scaled.
// Thread rule: pure.
#pragma once

#include <grader/engine/class/decisions.hpp>

namespace grader {

Decision decision_for_published(const ClassRow& row, Decision decision,
                                const std::vector<int>& maxima, const std::string& max);
std::vector<std::size_t> changed_parts(const std::vector<int>& before, const std::vector<int>& now);
bool has_other_max(const ClassRow& from, const ClassRow& to);
bool has_older_points(const ClassRow& from, const ClassRow& to);
DecidedCells scaled_cells(const ClassRow& from, const ClassRow& to);
std::string score_in_words(const ClassRow& from, const ClassRow& to);
std::vector<std::string> maxima_in_words(const ClassRow& from, const ClassRow& to);

}  // namespace grader
