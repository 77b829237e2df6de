// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The folder in which a class's results lie.
//
//   index.html, results.csv   what is published, to look at and to hand on
//   canvas.csv and the like   for a gradebook, if it was asked for (grade_import.hpp)
//   reports/                  the learners' own reports
//   records/                  the grader's memory: what was judged, and what was published
//
// Interface:
//   records_in(folder, lab)                              for judge_class(); a UsageError if the
//                                                        folder holds the results of another lab
//   publish_in(folder, course, lab, judged, is_agreed)   writes the results and the reports
//
// Invariant: each file is whole or as it was. After a stop, the next run completes the rest.
// Thread rule: one writer a folder.
#pragma once

#include <grader/engine/class/class_rows.hpp>

#include <filesystem>
#include <vector>

namespace grader {

std::filesystem::path records_in(const std::filesystem::path& folder, const Lab& lab);

Publication publish_in(const std::filesystem::path& folder, const Course& course, const Lab& lab,
                       const std::vector<JudgedHandedIn>& judged, bool is_agreed);

}  // namespace grader
