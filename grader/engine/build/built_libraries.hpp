// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Remembers that CMake has built the testkit's libraries, so that a learner's next run does not
// have to start CMake or scan all files of the course (build_inputs.hpp).
//
// Interface:
//   BuiltLibraries libraries(course, tests, options)
//   libraries.are_current()   do the libraries of these tests exist, and are they up to date?
//   libraries.note(targets)   records that CMake has built these targets
//
// The testkit's libraries depend only on the testkit and on the labs' include/ folders, so only
// those files and the build's configuration are checked for changes. The reference's libraries also
// contain given code, which is not checked, so are_current() is false for them. In judge mode,
// are_current() is false, except in the copy that borrows its libraries (borrowed_libraries.hpp).
// Thread rule: one thread, which holds the build folder's lock.
#pragma once

#include <grader/engine/build/recipe.hpp>
#include <grader/engine/build/test_programs.hpp>

#include <filesystem>
#include <set>
#include <string>
#include <vector>

namespace grader {

class BuiltLibraries {
 public:
  BuiltLibraries(const Course& course, const std::vector<WantedTest>& tests,
                 const TestBuild& options);

  bool are_current() const;
  void note(std::set<std::string> targets) const;

 private:
  std::vector<Recipe> recipes() const;
  std::string state_with(const Recipe& recipe) const;
  std::set<std::string> targets_built_at(const std::string& state) const;

  const Course& course_;
  const std::vector<WantedTest>& tests_;
  const Sanitize sanitize_;
  const std::filesystem::path record_;
  // Digests of the source files, taken before the build. Empty if the check is turned off, or if a
  // file was changed too recently for its digest to be reliable (file_states.hpp).
  std::string sources_;
};

}  // namespace grader
