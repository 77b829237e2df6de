// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reads a learner's file as tokens, and compares it with the starter code that the learner was
// given. Comments and layout are ignored.
//
// Interface:
//   read_edited(course, path)              reads the file; `path` is relative to the course's root
//   has_code_beside_stub(course, file, n)  has the learner written code next to the stub on line n?
//   lost_lines(course, file)               the starter's lines that the file lacks, except stubs
//
// Thread rule: no shared mutable state; the functions only read files.
#pragma once

#include <grader/course/manifest.hpp>

#include <string>
#include <vector>

namespace grader {

struct PlacedToken {
  std::string text;
  unsigned line = 0;
  int depth = 0;  // the number of braces that are open before this token
  bool is_in_directive = false;
};

struct EditedFile {
  std::string path;
  std::vector<PlacedToken> tokens;

  std::string_view text_at(std::size_t index) const;  // empty outside the file
};

struct LostLine {
  std::string text;
  unsigned line = 0;  // the number that the missing line would have in the learner's file
};

EditedFile read_edited(const Course& course, const std::string& path);
bool has_code_beside_stub(const Course& course, const EditedFile& file, unsigned line);
std::vector<LostLine> lost_lines(const Course& course, const EditedFile& file);

}  // namespace grader
