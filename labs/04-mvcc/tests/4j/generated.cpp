// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4j: tests garbage collection on random rows, on large tables and in random sequences. The models
// are in testkit/mvcc: collect_model.cpp, collect_work.cpp and gc_run_model.cpp.
#include <testkit/catch.hpp>
#include <testkit/mvcc/collect_model.hpp>
#include <testkit/mvcc/gc_run_model.hpp>

TEST_CASE("4j.25 Each step is right with any keys, histories, ranges and limits", "[4j.25]") {
  testkit::check_cases(250, testkit::mvcc::check_collect);
}

TEST_CASE("4j.26 A page takes no more lookups in a large table than in a small one", "[4j.26]") {
  testkit::mvcc::check_page_work();
}

TEST_CASE("4j.27 With any locks and faults, the collector finishes or gives up at its limit",
          "[4j.27]") {
  testkit::check_cases(240, testkit::mvcc::check_gc_run);
}
