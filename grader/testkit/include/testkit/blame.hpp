// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Helpers for death tests, which expect code to fail an assertion. The helpers describe in a string
// how the code ended, so a failed CHECK shows what really happened. An assertion "blames" the
// source line that it reports as the cause.
//
// Interface:
//   CHECK(ending_of([&] { *moved_from; }) == kAssertion);       the code asserts
//   CHECK(blame_of([&] { *moved_from; }) == line_of_move);      it asserts, and blames this line
//   CHECK(excerpt(death_of(...), line_of_borrow) == line_of_borrow);    its message has this text
//   this_line(), this_line(-1)                  "box_gone.cpp:12", "box_gone.cpp:11"
//
// Thread rule: as for death_of().
#pragma once

#include <testkit/death.hpp>

#include <functional>
#include <source_location>
#include <string>

namespace testkit {

inline constexpr const char* kAssertion = "it asserts";

namespace detail {

inline std::string file_and_line(const std::string& path, long line) {
  return path.substr(path.rfind('/') + 1) + ":" + std::to_string(line);
}

}  // namespace detail

// The caller's line, or the one that is `offset` lines below it.
inline std::string this_line(int offset = 0,
                             std::source_location where = std::source_location::current()) {
  return detail::file_and_line(where.file_name(), static_cast<long>(where.line()) + offset);
}

// Returns kAssertion if `forbidden` fails an assertion. Otherwise describes how it ended.
inline std::string ending_of(const std::function<void()>& forbidden) {
  const Death death = death_of(forbidden);
  return death.asserted() ? kAssertion : death.describe();
}

// Returns "file:line" for the given line of the caller's file.
std::string own_line(unsigned line, std::source_location where = std::source_location::current());

// The line that the assertion blames, or how the code ended without one.
std::string blame_in(const Death& death);

inline std::string blame_of(const std::function<void()>& forbidden) {
  return blame_in(death_of(forbidden));
}

// Returns `text` if the assertion's message contains it. Otherwise describes how the code ended.
inline std::string excerpt(const Death& death, const std::string& text) {
  return death.asserted() && death.says(text) ? text : death.describe();
}

}  // namespace testkit
