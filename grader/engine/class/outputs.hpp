// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Generates and writes the output files of a class: the pages and tables for the teacher, the
// gradebook's import file, and the learners' reports.
//
// Interface:
//   outputs_of(course, lab, ledger, ..)     generates all these files from the ledger
//   save_edits(folder, written, files)      copies to edited/ each file that is about to be
//                                           replaced or removed, if somebody has changed it
//   replace_outputs(folder, written, files) writes `files`, and removes obsolete outputs
//
// Thread rule: one writer per folder.
#pragma once

#include <grader/engine/class/grade_import.hpp>
#include <grader/engine/class/ledger.hpp>

namespace grader {

using OutputFiles = std::map<std::string, std::string>;  // texts, by their path in the folder

struct ClassOutputs {
  OutputFiles files;
  GradeImport grades;  // points into the ledger
  std::vector<std::string> absent;
};

struct SavedEdits {
  std::filesystem::path folder;
  std::vector<std::string> names;
};

ClassOutputs outputs_of(const Course& course, const Lab& lab, const Ledger& ledger,
                        const ImportPlan& plan, const std::filesystem::path& scratch);
SavedEdits save_edits(const std::filesystem::path& folder, Fingerprints written,
                      const OutputFiles& files);
Fingerprints replace_outputs(const std::filesystem::path& folder, const Fingerprints& written,
                             const OutputFiles& files);

}  // namespace grader
