// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The comments of a C++ file, each with the declaration that it belongs to.
//
// Interface:
//   outline_of(text)                      the file's tokens, declarations and `//` comments
//   counterpart(from, declaration, in)    the same declaration in another version of the file
//
// This is no parser. A declaration is whatever ends at a `;`, a `{` or a `}`, or is a line of the
// preprocessor, so a statement is one too. Any text has an outline, also one that does not compile.
// Invariant: heads and names do not depend on blanks, line breaks or comments.
// Thread rule: pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace grader {

struct Declaration {
  std::string head;  // its scope and its tokens, up to a constructor's initialisers
  std::string name;  // its scope and its name: overloads share it
};

struct SourceComment {
  std::size_t declaration = 0;
  int slot = 0;              // 0: directly above it; -1, -2: further up; 1, 2: in it or behind it
  std::size_t line = 0;      // the first one, from 0
  std::size_t column = 0;    // of the `//`
  bool is_trailing = false;  // code stands before it on its line
  std::vector<std::string> lines;  // each from its `//` on; none where slot 0 is empty
};

struct Outline {
  std::vector<std::string> tokens;  // without comments, and without the texts of stubs
  std::vector<Declaration> declarations;
  std::vector<SourceComment> comments;
};

Outline outline_of(const std::string& text);

// By its head, and if that has changed, by its name. Nothing where this is ambiguous.
std::optional<std::size_t> counterpart(const Outline& from, std::size_t declaration,
                                       const Outline& in);

}  // namespace grader
