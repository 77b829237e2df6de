// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Variants of the solution, for proving the grader: its sources with a patch, or with some files
// replaced.
//
// Interface:
//   make_mutant_source(course, mutant)         a src/ folder with the patched files
//   make_alternate_source(course, alternate)   one with the alternate's files
//   make_source(course, lab, id, texts)        one with these files, by their paths below src/
//   remove_variant(course, id)                 the folder, and all that was built in it
//   build_variant(course, mode, .., tests)     programs of just the units that hold `tests`
//
// A variant is built as a learner's edit is: all that includes a changed file is compiled again,
// given code too. REQUIRES: build_variants_libraries(), or a build of the solution's program
// of the same tests.
// Thread rule: different variants may be built at once.
#pragma once

#include <grader/course/mutants/proofs.hpp>
#include <grader/engine/build/build.hpp>
#include <grader/engine/build/program.hpp>

#include <filesystem>
#include <map>
#include <vector>

namespace grader {

// All return the folder of the variant's src/. A patch that does not fit is a CourseError.
std::filesystem::path make_mutant_source(const Course& course, const Mutant& mutant);
std::filesystem::path make_alternate_source(const Course& course, const Alternate& alternate);
std::filesystem::path make_source(const Course& course, const Lab& lab, const std::string& id,
                                  const std::map<std::filesystem::path, std::string>& texts);
void remove_variant(const Course& course, const std::string& id);

// The programs that hold `tests`, which belong to one task.
// What CMake builds for these tests. A CourseError if that fails.
void build_variants_libraries(const Course& course, Sanitize sanitize,
                              const std::vector<const Test*>& tests, int jobs,
                              const Progress& progress);
BuildResult build_variant(const Course& course, Sanitize sanitize, TestBuild options,
                          const std::vector<const Test*>& tests);

}  // namespace grader
