// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How the test programs of one lab and flavour are compiled and linked. CMake decides it
// (grader/cmake/lab_tests.cmake), and the grader follows.
//
// Interface: read_recipe(root, sanitize, lab, tree, flavour); a CourseError if there is none.
// REQUIRES: the build folder is configured.
// Thread rule: reads only.
#pragma once

#include <grader/engine/build/compile_command.hpp>

#include <filesystem>
#include <string>
#include <vector>

namespace grader {

struct Recipe {
  CompileCommand compile;
  std::vector<std::string> prelude;     // headers that come before every unit
  std::vector<std::string> precompile;  // options for making a precompiled header
  std::vector<std::string> targets;     // of CMake, which have to be built before linking
  std::vector<std::string> link;        // the words behind the objects
  std::vector<std::string> fast_link;   // the words that choose a faster linker, if there is one
};

Recipe read_recipe(const std::filesystem::path& root, Sanitize sanitize, const Lab& lab, Tree tree,
                   Flavour flavour);

}  // namespace grader
