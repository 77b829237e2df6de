// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// check_equal(actual, expected, "sentence") is a check() for equality. A failure shows both values.
//
// In a simulated test, a failure ends the run, as with check(). Catch2's CHECK would catch an
// exception that the simulator throws while the arguments are evaluated; check_equal does not.
// Thread rule: the test's thread.
#pragma once

#include <testkit/catch.hpp>
#include <testkit/check.hpp>

#include <source_location>
#include <string>
#include <type_traits>

namespace testkit::cluster {

template <class Value>
void check_equal(const Value& actual, const std::type_identity_t<Value>& expected,
                 const std::string& sentence,
                 std::source_location where = std::source_location::current()) {
  using Printer = Catch::StringMaker<Value>;
  check(actual == expected,
        sentence + " (" + Printer::convert(expected) + "); actual: " + Printer::convert(actual),
        where);
}

}  // namespace testkit::cluster
