// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Your tests of 1f. Each needs a title of its own, and a tag of its own: [1f.my7], [1f.my-idea].
//
// Send and Sync are checked at compile time, so a test needs no object and no thread. Also test
// types that must not be Send or Sync. The bugs of this task are in its types, so a drill compiles
// each bug separately, and takes longer than other drills.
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
