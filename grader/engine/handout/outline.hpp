// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds the comments of a C++ file, and the declaration that each of them belongs to.
//
// Interface:
//   outline_of(text)                      the file's tokens, declarations and `//` comments
//   counterpart(from, declaration, in)    the same declaration in another version of the file
//
// This is not a real parser. A "declaration" is any run of tokens that ends at a `;`, a `{` or a
// `}`, or a preprocessor line, so a statement counts too. Any text has an outline, even if it does
// not compile.
// Invariant: a Declaration's `head` and `name` do not depend on spaces, line breaks or comments.
// Thread rule: pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace grader {

struct Declaration {
  std::string head;  // its scope and its tokens, without a constructor's initialiser list
  std::string name;  // its scope and its name: overloads share it
};

struct SourceComment {
  std::size_t declaration = 0;
  // The position relative to the declaration. 0: directly above; -1, -2: further up; 1, 2: inside
  // the declaration or after it.
  int slot = 0;
  std::size_t line = 0;      // the comment's first line, counted from 0
  std::size_t column = 0;    // of the `//`
  bool is_trailing = false;  // is there code before it on its line?
  // The lines, each starting at its `//`. A declaration without a comment directly above it gets an
  // entry for slot 0 with no lines, which marks where a comment could be inserted.
  std::vector<std::string> lines;
};

struct Outline {
  // All tokens except comments and the messages in not_implemented("...") calls.
  std::vector<std::string> tokens;
  std::vector<Declaration> declarations;
  std::vector<SourceComment> comments;
};

Outline outline_of(const std::string& text);

// Matches by head, or by name if the head has changed. Returns nullopt if there is no clear match.
std::optional<std::size_t> counterpart(const Outline& from, std::size_t declaration,
                                       const Outline& in);

}  // namespace grader
