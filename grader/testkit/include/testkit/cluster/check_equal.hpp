// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// check_equal(actual, expected, "sentence"): check() for two values, which a failure shows.
//
// In a simulated test it ends the run, as check() does. Unlike CHECK, it lets the exceptions of the
// simulator pass while its arguments are computed.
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
