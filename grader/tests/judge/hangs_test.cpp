// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests of when a test gets less than its whole time limit.
#include <grader/engine/judge/hangs.hpp>

#include <catch2/catch.hpp>

namespace grader::hangs_test {
namespace {

Task task_named(const std::string& id) {
  Task task;
  task.id = id;
  return task;
}

Test test_of(const std::string& rule, Flavour flavour = Flavour::plain) {
  Test test;
  test.task = "2c";
  test.rule = rule;
  test.flavour = flavour;
  return test;
}

void note(Hangs& hangs, const Test& test, Verdict verdict, int times = 1) {
  TestResult result;
  result.verdict = verdict;
  if (test.flavour == Flavour::explore) result.choices = "a schedule";
  for (int i = 0; i < times; ++i) hangs.note(test, result);
}

}  // namespace

TEST_CASE("hangs: after three of them, only a test that can earn no points gets less time") {
  Task task = task_named("2c");
  Hangs hangs;
  note(hangs, test_of("wrong"), Verdict::wrong);
  note(hangs, test_of("held"), Verdict::pass);
  note(hangs, test_of("hung"), Verdict::timeout, 2);
  CHECK_FALSE(hangs.may_shorten(task, test_of("hung")));
  note(hangs, test_of("hung"), Verdict::deadlock);
  CHECK(hangs.may_shorten(task, test_of("hung")));
  CHECK(hangs.may_shorten(task, test_of("wrong")));
  CHECK_FALSE(hangs.may_shorten(task, test_of("held")));
  CHECK_FALSE(hangs.may_shorten(task, test_of("not run yet")));
  CHECK_FALSE(hangs.may_shorten(task_named("2d"), test_of("hung")));
  task.is_project = true;
  CHECK_FALSE(hangs.may_shorten(task, test_of("hung")));
}

TEST_CASE("hangs: a deadlock that the explorer proves is no hang") {
  const Task task = task_named("2c");
  Hangs hangs;
  note(hangs, test_of("wakes", Flavour::explore), Verdict::deadlock, 3);
  CHECK_FALSE(hangs.may_shorten(task, test_of("wakes")));
}

}  // namespace grader::hangs_test
