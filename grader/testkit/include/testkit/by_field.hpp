// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Compares two large values, and prints only where they differ.
//
// Interface:
//   REQUIRE(by_field(actual) == by_field(expected));    "..., vote: 0, ..." == "..., vote: 2, ..."
//
// The values are compared with their own operator==. For printing, each value's text is split into
// fields at ", " and "; ", so the items of a list count as fields too.
// Thread rule: the test's thread.
#pragma once

#include <testkit/catch.hpp>
#include <testkit/differences.hpp>

#include <string>

namespace testkit {
namespace detail {

template <class Value>
struct ByField {
  const Value& value;
  // Set by operator==, and printed by Catch2 afterwards if the comparison has failed.
  mutable std::string text;

  bool operator==(const ByField& other) const {
    if (value == other.value) return true;
    text = detail::printed(value);
    other.text = detail::printed(other.value);
    keep_differences(text, other.text);
    return false;
  }
};

}  // namespace detail

template <class Value>
detail::ByField<Value> by_field(const Value& value) {
  return {value, "..."};
}

}  // namespace testkit

template <class Value>
struct Catch::StringMaker<testkit::detail::ByField<Value>> {
  static std::string convert(const testkit::detail::ByField<Value>& side) { return side.text; }
};
