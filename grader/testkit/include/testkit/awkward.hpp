// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Awkward is a Tracked value for testing templates. It exposes code that relies on noexcept moves,
// initialises with braces, or takes equal values to be the same.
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

// A test appends this to the text of a step, to explain the type Awkward to the learner.
inline constexpr const char* kAwkward =
    " (the type has no noexcept moves, braces make a list of it, and its == is always true)";

}  // namespace testkit
