// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Recognises the name of a submitted file, even after a browser, a course platform or an operating
// system has changed that name.
//
// Interface:
//   FileName(path)              parses the path's last component
//   name.is_renamed(original)   is this a renamed `original`? For "box.hpp", it is true of
//                               "box (1).hpp", "Copy of Box.HPP", "ada_104_9001_box-2.hpp" and
//                               "box.hpp.txt", but not of "box_helpers.hpp"
//   name.is_named_after(original)
//                               the same for documents, in any format and any script. For
//                               "part1.md", it is true of "PART1.pdf" and "part1-1.md", but not of
//                               "part10.md" or "part1 and 2.pdf"
//   name.stem()                 the name before its last dot, with ASCII letters in lower case
//   name.is_cxx()               does it have the extension of a C++ file?
//   name.may_be_cxx()           like is_cxx(), but also true for .txt and for no extension
//
// Thread rule: a plain value.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace grader {

struct FileName {
  explicit FileName(std::string_view path);

  [[nodiscard]] bool is_renamed(const FileName& original) const;
  [[nodiscard]] bool is_named_after(const FileName& original) const;
  [[nodiscard]] std::string stem() const;
  [[nodiscard]] bool is_cxx() const;
  [[nodiscard]] bool may_be_cxx() const;

  std::string whole;               // "Box (1).hpp.txt"
  std::vector<std::string> words;  // before the ending, in lower case: "box", "1"
  std::string ending;              // "hpp"; empty if there is none
};

}  // namespace grader
