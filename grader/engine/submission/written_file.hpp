// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Represents a submitted file that a teacher reads, such as an essay or a photo. No test judges it.
//
// Interface:
//   is_document(name)               is the extension that of a text, PDF or word processor file?
//   is_picture(name)                is the extension that of a photo or a drawing?
//   written_file(entry, embedded)   the entry as a part of a written answer. The pictures inside a
//                                   text are added to `embedded`
//
// Invariant: a browser must never run a learner's script. The stored copy of a file (`copy`)
// therefore never has an extension such as .html. An .svg file keeps its extension although it may
// hold scripts, so a page must show it only as an image and never link to it.
// Thread rule: pure.
#pragma once

#include <grader/engine/submission/archive.hpp>

#include <string>
#include <vector>

namespace grader {

inline constexpr std::size_t copy_name_digits = 32;

struct WrittenFile {
  std::string name;      // the file's name in the submission
  std::string kind;      // "text", "html", "picture", "document" or "unused"
  std::string checksum;  // of its content; empty if it cannot be a part of the answer
  std::string text;      // the printable source, for "text" and "html" only
  std::string copy;      // the stored copy's file name, derived from the checksum; empty if none
  std::string bytes;     // the content; cleared once the copy is written
};

bool is_document(const std::string& name);
bool is_picture(const std::string& name);
WrittenFile written_file(const Entry& entry, std::vector<WrittenFile>* embedded = nullptr);

}  // namespace grader
