// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A Tracked value for which the usual shortcuts of generic code go wrong.
//
// Interface:
//   Awkward a("a", 7);
//   Awkward b(std::move(a));   a move is not noexcept, so std::move_if_noexcept would copy
//   Awkward c{b};              braces may call the initializer_list constructor, as they do for
//                              std::vector<std::any>; c then holds 0
//   b == c                     is always true, as for records that are compared only by their key
//
// Thread rule: as for Tracked.
#pragma once

#include <testkit/life.hpp>

#include <initializer_list>

namespace testkit {

struct Awkward : Tracked {
  using Tracked::Tracked;
  Awkward(std::initializer_list<Awkward>) : Tracked("a list, made by braces") {}
  Awkward(const Awkward&) = default;
  Awkward(Awkward&&) noexcept(false) = default;
  Awkward& operator=(const Awkward&) = default;
  Awkward& operator=(Awkward&&) noexcept(false) = default;
  bool operator==(const Awkward&) const { return true; }
};

// Explains the type, at the end of a step's text.
inline constexpr const char* kAwkward =
    " (the type has no noexcept moves, braces make a list of it, and its == is always true)";

}  // namespace testkit
