// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reads a mutant that is stored as one file, grader/mutants/LAB/ID.diff. The file begins with a
// note, made of "field: value" lines, and the patch follows (docs/course-files.md). `git apply` and
// `patch` skip the note.
//
// Interface:
//   mutant_files(folder)    the mutants' .diff files in a lab's folder, sorted
//   read_mutant_file(file)  the mutant, or the first problem that makes the file invalid
//   note_lines(text)        the lines above the patch, without a byte order mark or line endings
//
// Invariants: if `problem` is empty, the mutant has every field, and its patch has at least one
// hunk. The caller must check that the mutant's task, tests and rule exist.
// Thread rule: pure, except that files are read.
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
