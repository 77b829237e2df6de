// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Support for the checks in lab 04's tests. Including this header lets a failed CHECK print lab
// 04's values. It also defines checks that name the rule of the contract that they test.
//
// Interface:
//   CHECK_ABOUT("mvcc.scan", rows.size() == 5)    a CHECK about another rule than the test's. If
//                                                 it fails, the report names this rule first
//   REQUIRE_ABOUT(rule, expression)               the same for a REQUIRE
//
// Thread rule: one thread.
#pragma once

#include <testkit/mvcc/print.hpp>
#include <testkit/rule.hpp>

#define CHECK_ABOUT(rule, ...)                     \
  do {                                             \
    const testkit::RuleScope scope_of_check(rule); \
    CHECK(__VA_ARGS__);                            \
  } while (false)

#define REQUIRE_ABOUT(rule, ...)                   \
  do {                                             \
    const testkit::RuleScope scope_of_check(rule); \
    REQUIRE(__VA_ARGS__);                          \
  } while (false)
