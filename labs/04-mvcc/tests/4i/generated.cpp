// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4i: tests serializable transactions on random rows and with random sequences of requests. The
// models are changes_model.cpp and serializable_model.cpp in testkit/mvcc.
#include <testkit/catch.hpp>
#include <testkit/mvcc/changes_model.hpp>
#include <testkit/mvcc/serializable_model.hpp>

TEST_CASE("4i.28 The changes of a range are right with any keys, histories and timestamps",
          "[4i.28]") {
  testkit::check_cases(150, testkit::mvcc::check_changes);
}

TEST_CASE("4i.29 In any order of reads and writes, a Commit is refused if a read key has changed",
          "[4i.29]") {
  testkit::check_cases(250, testkit::mvcc::check_serializable);
}
