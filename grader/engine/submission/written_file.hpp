// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// One file of a submission that a teacher reads and no test does.
//
// Interface:
//   is_document(name)     has it the ending of a text, a PDF or a word processor?
//   is_picture(name)      or of a photo or a drawing?
//   written_file(entry, embedded)   the entry as a part of a written answer. The pictures inside a
//                         text are added to `embedded`
//
// Invariant: `copy` never ends so that a browser would run what the learner wrote. The exception
// is .svg, which a page must show and never link to.
// Thread rule: pure.
#pragma once

#include <grader/engine/submission/archive.hpp>

#include <string>
#include <vector>

namespace grader {

inline constexpr std::size_t copy_name_digits = 32;

struct WrittenFile {
  std::string name;      // in the submission
  std::string kind;      // "markdown", "text", "picture", "document" or "unused"
  std::string checksum;  // of its content; empty if it cannot be a part of the answer
  std::string text;      // printable, of the first two kinds
  std::string copy;      // a file name for `bytes`, the same for the same bytes; empty: no copy
  std::string bytes;     // until the copy is written
};

bool is_document(const std::string& name);
bool is_picture(const std::string& name);
WrittenFile written_file(const Entry& entry, std::vector<WrittenFile>* embedded = nullptr);

}  // namespace grader
