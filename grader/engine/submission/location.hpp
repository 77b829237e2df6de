// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Works out where in the course a submitted file belongs, from the folder names in its path.
//
// Interface: locate(course, name). A learner may hand in a whole course folder, in which most files
// are not the learner's work. These are marked `is_foreign`: the course's own files, and the files
// that tools and operating systems leave behind.
// Thread rule: any thread. Files are only read, never written.
#pragma once

#include <grader/course/manifest.hpp>

#include <string>
#include <string_view>

namespace grader {

struct Location {
  std::string path;          // the name, with forward slashes
  bool is_foreign = false;   // true if the file is not the learner's work
  const Lab* lab = nullptr;  // if it lies in a lab's src/, as in "hw/01-ownership/src/mine.hpp"
  std::string place;         // in that case "labs/01-ownership/src/mine.hpp"
};

Location locate(const Course& course, std::string_view name);

}  // namespace grader
