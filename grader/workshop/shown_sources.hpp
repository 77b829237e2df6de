// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The source files that the stepper may show: the labs' contracts, their public tests, and the
// learner's own code and tests. The reference is among them only if it is what was asked for.
//
// Interface: sources.add_to(view) takes the frames of all other files out of the view's stacks. It
// adds "sources", the lines of the files that are left; "edited", one of them that has changed
// since the start; and to each value the name that these lines call it by.
// Invariant: files are read at the start, when the program has just been built from them.
// Thread rule: one thread.
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/workshop/wire.hpp>

namespace grader::workshop {

class ShownSources {
 public:
  ShownSources(const Course& course, bool shows_solutions);
  void add_to(Json& view) const;

 private:
  std::string shown_file(const std::string& place) const;  // from the root; empty: not shown
  std::string name_of(const Json& uses) const;
  void trim_stacks(Json& part, Json& sources) const;

  std::filesystem::path root_;
  std::map<std::string, std::string> texts_;
};

}  // namespace grader::workshop
