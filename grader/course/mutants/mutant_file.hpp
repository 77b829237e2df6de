// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A mutant as one file, grader/mutants/LAB/ID.diff: its note as lines of "field: value", and below
// them its patch (docs/architecture.md). `git apply` and `patch` skip the note.
//
// Interface:
//   mutant_files(folder)      the files of this form in a lab's folder, sorted
//   read_mutant_file(file)    the mutant, or the first problem that keeps the file from being one
//   note_lines(text)          the lines above the patch, without a byte order mark and line ends
//
// Invariants: a mutant without a problem has every field, and a patch with a hunk. Whether its
// task, tests and rule exist is for the caller to check.
// Thread rule: pure, but for reading files.
#pragma once

#include <grader/course/mutants/proofs.hpp>

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace grader {

constexpr std::uintmax_t mutant_kib_max = 1024;

struct MutantFile {
  Mutant mutant;
  std::string problem;  // a sentence without the file's name; empty if there is none
};

std::vector<std::filesystem::path> mutant_files(const std::filesystem::path& folder);
MutantFile read_mutant_file(const std::filesystem::path& file);
std::vector<std::string> note_lines(std::string_view text);

}  // namespace grader
