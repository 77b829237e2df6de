// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 4h: tests async commit on random rows and with random sequences of requests. The models are in
// testkit/mvcc/async_*_model.cpp.
#include <testkit/catch.hpp>
#include <testkit/mvcc/async_client_model.hpp>
#include <testkit/mvcc/async_rules_model.hpp>

TEST_CASE("4h.32 The rules of async commit are right with any keys, histories and timestamps",
          "[4h.32]") {
  testkit::check_cases(250, testkit::mvcc::check_async_rules);
}

TEST_CASE("4h.33 In any order of requests, the service tells the outcome that all keys decide",
          "[4h.33]") {
  testkit::check_cases(400, testkit::mvcc::check_async_client);
}
