// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Write your tests of task 1f in this file. Give each test a unique title and a unique tag, such as
// [1f.my7] or [1f.my-idea].
//
// Send and Sync are checked at compile time, so a test needs no object and no thread. Also test
// types that must not be Send or Sync. The drill's planted bugs change types, so each bug needs a
// build of its own. That makes this drill slower than the others.
#include <testkit/catch.hpp>

#include <patina/send.hpp>

#include <string>
#include <string_view>
#include <vector>

TEST_CASE("A value that owns its bytes is Send, and a view is not", "[1f.my1]") {
  CHECK(patina::Send<std::string>);
  CHECK_FALSE(patina::Send<std::string_view>);
}

TEST_CASE("A container is Send only if its elements are", "[1f.my2]") {
  CHECK(patina::Send<std::vector<int>>);
  CHECK_FALSE(patina::Send<std::vector<int*>>);
}
