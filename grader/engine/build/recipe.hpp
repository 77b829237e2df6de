// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A recipe holds the compiler and linker options for the test programs of one lab and flavour.
// CMake writes the options (grader/cmake/lab_tests.cmake), and the grader reads them here.
//
// Interface: read_recipe(root, sanitize, lab, tree, flavour) throws CourseError if there is no such
// recipe. use_given_libraries() is for builds of the reference: if CMake has libraries of the lab's
// given code, it adds them to the recipe's link line.
// The copy in which ./grade submit judges gets its lender's recipe, with its own include path
// (borrowed_libraries.hpp).
// REQUIRES: the build folder is configured, or the lender's is.
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <grader/engine/build/compile_command.hpp>

#include <filesystem>
#include <string>
#include <vector>

namespace grader {

struct Recipe {
  CompileCommand compile;
  std::vector<std::string> prelude;        // headers that come before every unit
  std::vector<std::string> precompile;     // options for making a precompiled header
  std::vector<std::string> targets;        // the CMake targets to build before linking
  std::vector<std::string> link;           // linker arguments that follow the object files
  std::vector<std::string> fast_link;      // linker arguments that select a faster linker, if any
  bool has_given = false;                  // does `link` include the compiled given code?
  std::vector<std::string> plugin;         // further options for compiling a plugin (unit.hpp)
  std::vector<std::string> plugin_link;    // linker arguments that follow the plugin's object file
  std::vector<std::string> plugin_copies;  // file names of the plugin's copies beside the program
  std::vector<std::string> data_files;     // the task's data files, also copied beside the program
  std::vector<std::string> counting;       // further options for tests that count work (unit.hpp)
  std::vector<std::string> counting_link;  // further options for linking those tests
};

Recipe read_recipe(const std::filesystem::path& root, Sanitize sanitize, const Lab& lab, Tree tree,
                   Flavour flavour);
void use_given_libraries(const std::filesystem::path& root, Sanitize sanitize, const Lab& lab,
                         Recipe& recipe);

}  // namespace grader
