// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What the runners of both major versions of Catch2 have in common. Each is one .cpp beside this
// file: it includes Catch2 and this header, and registers a listener and a silent reporter.
//
// With "--channel=R,W" a test program runs the one test that the supervisor assigns and answers by
// records; without it, it is an ordinary Catch2 program that a learner may start under a debugger.
// Catch2 does not count the testkit's checks, so the runner fails a test that has broken a rule.
#pragma once

#include "early_end.hpp"
#include "same_memory.hpp"

#include <patina/base/hooks.hpp>
#include <patina/base/not_implemented.hpp>
#include <testkit/catch.hpp>
#include <testkit/notes.hpp>
#include <testkit/rule.hpp>
#include <testkit/stack.hpp>

#include <cxxabi.h>
#include <dlfcn.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <string>

namespace {

int run_catch(int count, const char* const* arguments);  // each runner has its own

std::string assigned_test;
std::string running_title;
int failed_by_rules = 0;  // tests that were run by hand, and that Catch2 counts as passed

void tell_not_implemented(std::string_view task, std::string_view what,
                          const std::source_location& where) {
  testkit::send(testkit::Record("todo")
                    .add("task", task)
                    .add("what", what)
                    .add("file", where.file_name())
                    .add("line", where.line()));
  // A client that retries whatever fails would otherwise meet the stub until the time is up.
  if (testkit::ends_at_stub()) std::_Exit(EXIT_FAILURE);
}

void tell_todo_line(const patina::base::Todo& todo) {
  testkit::send(testkit::Record("todo")
                    .add("kind", "line")
                    .add("task", todo.task)
                    .add("file", todo.where.file_name())
                    .add("line", todo.where.line()));
}

// A report tells an assertion rather than the checks that failed before it, with its own notes.
void tell_assertion(std::string_view sentence, const std::source_location& where) {
  if (const std::string notes = testkit::take_notes(); !notes.empty())
    testkit::send(testkit::Record("note").add("of", "assert").add("text", notes));
  testkit::send(testkit::Record("assert")
                    .add("text", sentence)
                    .add("rule", testkit::detail::current_rule())
                    .add("step", testkit::current_step())
                    .add("file", where.file_name())
                    .add("line", where.line()));
}

// Catch2 writes "10100 (0x2774)" for a whole number above 255.
std::string without_hex(std::string text) {
  for (std::size_t at = 0; (at = text.find(" (0x", at)) != std::string::npos;) {
    const std::size_t end = text.find_first_not_of("0123456789abcdef", at + 4);
    const bool follows_number = at > 0 && text[at - 1] >= '0' && text[at - 1] <= '9';
    if (follows_number && end != std::string::npos && text[end] == ')')
      text.erase(at, end + 1 - at);
    else
      ++at;
  }
  return text;
}

std::string expanded_of(const Catch::AssertionResult& result) {
  return result.hasExpandedExpression() ? without_hex(result.getExpandedExpression()) : "";
}

// A simulated run that fails is made smaller first, and told when that is done.
bool is_taken(const Catch::AssertionResult& result) {
  const testkit::detail::Watcher* const watcher = testkit::detail::watcher;
  if (watcher == nullptr || watcher->checked == nullptr) return false;
  const std::string expression = result.getExpression();
  const std::string expanded = expanded_of(result);
  return watcher->checked({expression, expanded, result.getSourceInfo().file,
                           static_cast<unsigned>(result.getSourceInfo().line)});
}

void tell_begin(const Catch::TestCaseInfo& info) {
  running_title = info.name;
  testkit::begin_story(info.lineInfo.file, static_cast<unsigned>(info.lineInfo.line));
  testkit::begin_lives();
  if (testkit::is_connected()) testkit::begin_notes();
  testkit::send(testkit::Record("begin").add("id", assigned_test).add("title", info.name));
}

// Sends what fails, as it fails: the process may not live to the end of the test.
void tell_if_failed(const Catch::AssertionResult& result) {
  if (result.isOk()) return;
  const bool threw = result.getResultType() == Catch::ResultWas::ThrewException;
  if (!threw && is_taken(result)) return;
  if (threw) testkit::tell_throw();
  testkit::send_notes();
  testkit::Record record("fail");
  record.add("kind", threw ? "exception" : "check");
  record.add("rule", testkit::detail::current_rule());
  record.add("macro", std::string(result.getTestMacroName()));
  record.add("expression", result.getExpression());
  record.add("expanded", expanded_of(result));
  record.add("text", std::string(result.getMessage()));
  record.add("step", testkit::current_step());
  record.add("file", result.getSourceInfo().file);
  record.add("line", static_cast<std::int64_t>(result.getSourceInfo().line));
  testkit::send(record);
  testkit::detail::count_failure();
}

void tell_end(const Catch::Counts& counts) {
  testkit::detail::restore_named_rules({});  // a leak is not about the last step
  if (testkit::wants_trace()) testkit::send_notes();
  testkit::end_lives();
  testkit::send(
      testkit::Record("end")
          .add("id", assigned_test)
          .add("assertions", static_cast<std::int64_t>(counts.total()) + testkit::asked_rules())
          .add("failed", static_cast<std::int64_t>(counts.failed) + testkit::broken_rules())
          .add("seeded", testkit::is_seeded() ? 1 : 0));
  if (testkit::is_connected() || counts.failed != 0 || testkit::broken_rules() == 0) return;
  ++failed_by_rules;
  std::printf("FAIL  %s: it breaks a rule, as stderr says above\n", running_title.c_str());
}

// Ends the program before Catch2's summary, if that would call a failed test passed.
void correct_summary(const Catch::Counts& tests) {
  if (failed_by_rules == 0) return;
  std::printf("Test cases: %d passed, %d failed\n",
              static_cast<int>(tests.passed) - failed_by_rules,
              static_cast<int>(tests.failed) + failed_by_rules);
  std::exit(EXIT_FAILURE);
}

// Leaves no copy of the nonce on the heap, where the test could come across it.
void say_hello(std::string& nonce) {
  std::array<char, 128> line{};
  std::snprintf(line.data(), line.size(), "{\"t\":\"hello\",\"nonce\":\"%s\"}\n", nonce.c_str());
  testkit::send_line(line.data());
  std::fill(nonce.begin(), nonce.end(), '0');
}

// Catch2 copies the program's name to the heap, so it does not get the real path.
void run_assigned_test() {
  const std::string tag = "[" + assigned_test + "]";
  std::array<const char*, 6> arguments = {"test", tag.c_str(), "--reporter", "silent",
                                          "--rng-seed", "1"};
  run_catch(6, arguments.data());
}

int run_assigned(const char* channel) {
  testkit::Assignment assignment;
  if (!testkit::connect(channel, assignment)) return 2;
  assigned_test = assignment.test;
  std::setvbuf(stdout, nullptr, _IONBF, 0);  // a crash or a timeout flushes no buffer
  testkit::answer_signals();  // whoever has greeted can be asked
  say_hello(assignment.nonce);
  testkit::detail::allow_early_end();
  patina::base::hooks.not_implemented = tell_not_implemented;
  patina::base::hooks.assertion = tell_assertion;
  for (auto* todo = patina::base::Todo::first; todo != nullptr; todo = todo->next)
    tell_todo_line(*todo);
  testkit::detail::with_same_memory(run_assigned_test);
  return assignment.exit_code;
}

int run(int count, char** arguments) {
  if (count == 2 && std::strncmp(arguments[1], "--channel=", 10) == 0)
    return run_assigned(arguments[1]);
  return run_catch(count, arguments);
}

using AllocateException = void* (*)(std::size_t);

AllocateException find_allocate_exception() {
  return reinterpret_cast<AllocateException>(::dlsym(RTLD_NEXT, "__cxa_allocate_exception"));
}

// Found before any test counts memory. It is still null for a static object that throws earlier.
const AllocateException allocate_exception = find_allocate_exception();

}  // namespace

// Every throw begins here, also one inside the standard library, while its stack is still whole.
// The sanitizers replace __cxa_throw, but leave this function alone.
void* abi::__cxa_allocate_exception(std::size_t size) noexcept {
  void* const exception =
      allocate_exception != nullptr ? allocate_exception(size) : find_allocate_exception()(size);
  testkit::note_throw(exception);
  return exception;
}
