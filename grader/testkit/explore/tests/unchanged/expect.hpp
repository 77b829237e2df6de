// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Helpers for the tests that run unmodified C++ under patina::explorer. These tests are a separate
// program, because they must be compiled with -fsanitize=thread. ../project builds that program.
//
// Interface:
//   expect(kind, title, body)            checks that the explorer finds this kind of failure
//   expect_outcomes(set, title, body)    checks that it finds no failure, tries every schedule, and
//                                        sees exactly these outcomes
//   expect_true(ok, title)
//   together(f, g)                       in a body: runs each function in a thread, and joins them
//   seen(numbers...)                     in a body: records these numbers as the outcome
// Thread rule: call the expect functions only from the tests' main thread.
#pragma once

#include <testkit/arena.hpp>
#include <testkit/explore.hpp>

#include <cstdio>
#include <thread>

namespace unchanged {

using testkit::check;
using testkit::explore::Kind;
using testkit::explore::Options;
using testkit::explore::Result;
using Outcomes = std::set<std::string>;

void expect_true(bool ok, const std::string& title);

inline Options quiet() {
  Options options;
  options.is_quiet = true;
  return options;
}

Result expect(Kind kind, const char* title, void (*body)(), const Options& options = quiet());
void expect_outcomes(const Outcomes& outcomes, const char* title, void (*body)());

template <class... Bodies>
void together(Bodies... bodies) {
  std::thread all[] = {std::thread(bodies)...};
  for (std::thread& thread : all) thread.join();
}

template <class... Numbers>
void seen(Numbers... numbers) {
  const testkit::OutsideArena outside;
  testkit::explore::outcome((std::to_string(numbers) + ...));
}

void test_litmus();
void test_memory();
void test_posix();
void test_std();
void test_verdicts();
void test_waits();

}  // namespace unchanged
