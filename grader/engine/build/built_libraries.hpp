// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Remembers that CMake has built the testkit's libraries, so that a learner's next run neither
// starts it nor looks at all files of the course (build_inputs.hpp).
//
// Interface:
//   BuiltLibraries libraries(course, tests, options)
//   libraries.are_current()   are those of these tests there, and made of the files that are there?
//   libraries.note(targets)   after CMake has built them
//
// These libraries are made of the testkit and of the labs' include/ alone. Those of the reference
// hold given code too, so they never count as current. Nor do any in judge mode.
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
  std::string sources_;  // their state before the build; empty if it proves nothing
};

}  // namespace grader
