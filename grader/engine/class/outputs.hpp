// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Generates and writes the output files of a class: the pages and tables for the teacher, the
// gradebook's import file, and the learners' reports.
//
// Interface:
//   output_files(course, lab, results, ..)  generates the pages, the table and the reports
//   save_edits(folder, written, files)      copies to edited/ each file that is about to be
//                                           replaced or removed, if somebody has changed it
//   hashes_of(files)                        for ClassSettings::written
//   replace_outputs(folder, written, files) writes `files`, and removes obsolete outputs
//
// Thread rule: one writer per folder.
#pragma once

#include <grader/engine/class/class_page.hpp>

namespace grader {

using OutputFiles = std::map<std::string, std::string>;   // texts, by their path in the folder
using OutputHashes = std::map<std::string, std::string>;  // as ClassSettings::written

struct ClassOutputs {
  GradeImport grades;  // points into the results
  ClassLists lists;
  OutputFiles files = {};
};

struct SavedEdits {
  std::filesystem::path folder;
  std::vector<std::string> names;
};

OutputFiles output_files(const Course& course, const Lab& lab, const ClassResults& results,
                         const ClassLists& lists);
SavedEdits save_edits(const std::filesystem::path& folder, OutputHashes written,
                      const OutputFiles& files);
OutputHashes hashes_of(const OutputFiles& files);
void replace_outputs(const std::filesystem::path& folder, const OutputHashes& written,
                     const OutputFiles& files);

}  // namespace grader
