// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ShownSources: the source files that the page of `./grade step TEST` may show. These are the labs'
// contracts, their public tests, and the learner's own code and tests. The reference solution is
// shown only if the user has asked to step through it.
//
// Interface: sources.add_to(view) removes the frames of all other files from the view's stacks. It
// adds "sources", the text of the files that remain, and "edited", the name of a file that has
// changed since the start. It also gives each value the name that it has in the source code.
// Invariant: the constructor reads all files, just after the test program has been built. So the
// text that is shown matches the program, even if the learner edits a file later.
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
  // Returns the path of the file in `place` ("file:line") relative to the course's root, or "" if
  // that file must not be shown.
  std::string shown_file(const std::string& place) const;
  std::string name_of(const Json& uses) const;
  void trim_stacks(Json& part, Json& sources) const;

  std::filesystem::path root_;
  std::map<std::string, std::string> texts_;
};

}  // namespace grader::workshop
