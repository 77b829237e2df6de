// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/cli/recheck.hpp>

#include <grader/cli/progress.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/engine/judge/diagnosis.hpp>
#include <grader/report/terminal/focus.hpp>
#include <grader/report/terminal/undefined.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace grader {
namespace {

// Runs the tests again with `check`, and prints any undefined behaviour that this finds. Returns
// true iff some was found.
bool search(const Context& context, const Course& course, const Request& request,
            const RunResult& run, Recheck check) {
  const std::optional<RunResult> found =
      find_undefined(course, request, run, check, progress_line(context));
  clear_progress();
  if (!found) return false;
  const ReportOptions style{context.use_color(), false, context.columns(), !context.is_terminal()};
  deliver("\n" + undefined_report(*found, open_tests(run).empty(), course, style), "");
  return true;
}

bool has_mode(const Test& test, Sanitize mode) {
  return test.modes.empty() || std::ranges::count(test.modes, to_string(mode)) > 0;
}

// Returns the first crashed test whose cause is unknown, or null. The test that the report shows is
// considered first.
const TestResult* unexplained_crash(const Course& course, const RunResult& run) {
  std::vector<const TestResult*> tests = open_tests(run);
  tests.insert(tests.begin(), most_direct_failure(run));
  const auto crash = std::ranges::find_if(tests, [&](const TestResult* test) {
    return is_unexplained_crash(*test) && has_mode(*course.test(test->id), Sanitize::asan);
  });
  return crash != tests.end() ? *crash : nullptr;
}

// Returns the sentence to print after a search has found nothing. The sentence suggests the next
// sanitizer that could explain `failed`, if there is one left to try.
std::string closing_sentence(const Course& course, const RunResult& run, const TestResult& failed,
                             bool is_memory_searched) {
  const Test& test = *course.test(failed.id);
  if (!is_memory_searched && run.sanitize != "asan" && has_mode(test, Sanitize::asan))
    return say("recheck.next-asan", sanitized_command(run, failed.id, course, "asan"));
  if (test.flavour == Flavour::threads && run.sanitize != "tsan" && has_mode(test, Sanitize::tsan))
    return say("recheck.next-tsan", sanitized_command(run, failed.id, course, "tsan"));
  return say(is_memory_searched ? "recheck.no-memory-error" : "recheck.nothing");
}

// Runs failed tests again with extra checks, to find out whether undefined behaviour is the cause.
// AddressSanitizer needs a separate build, so it is used only for a crash.
// The standard library's assertions are used here only for a wrong answer. If the report shows a
// crash, or if `is_asked` is true, the failed test has already been run with those assertions.
void explain_failure(const Context& context, const Course& course, Request request,
                     const RunResult& run, bool is_asked) {
  const TestResult* const shown = most_direct_failure(run);
  if (shown == nullptr || shown->verdict == Verdict::build) return;
  if (shown->failure && shown->failure->is_assertion) return;
  const bool is_wrong = !is_asked && is_unexplained_wrong(*course.test(shown->id), *shown);
  const TestResult* const crash = run.sanitize == "asan" ? nullptr : unexplained_crash(course, run);
  if (is_wrong) {
    fmt::print(stderr, "{}\n{}\n", say("recheck.begins"), say("recheck.skip"));
    request.tests = {course.test(shown->id)};
    if (search(context, course, request, run, Recheck::library_assertions)) return;
  }
  if (crash != nullptr) {
    fmt::print(stderr, "{}\n", say("recheck.begins-memory", crash->id));
    if (!is_wrong) fmt::print(stderr, "{}\n", say("recheck.skip"));
    request.tests = {course.test(crash->id)};
    if (search(context, course, request, run, Recheck::address_sanitizer)) return;
  }
  if (is_wrong || crash != nullptr)
    fmt::print(stderr, "{}\n",
               closing_sentence(course, run, is_wrong ? *shown : *crash, !is_wrong));
}

void offer_rechecks(const Course& course, const Request& request) {
  const Task& task = course.task_of(*request.tests.front());
  if (request.sanitize == Sanitize::none && request.tests == course.tests_of(task))
    fmt::print(stderr, "{}\n", say("recheck.offer-both", task.id));
}

}  // namespace

void recheck_after_report(const Context& context, const Course& course, Request request,
                          const RunResult& run, bool is_asked) {
  if (request.tree != Tree::labs || request.tests.empty()) return;
  const bool has_passed = open_tests(run).empty();
  if (is_asked && has_passed) {
    fmt::print(stderr, "{}\n", say("recheck.begins"));
    if (!search(context, course, request, run, Recheck::library_assertions))
      fmt::print(stderr, "{}\n", say("recheck.nothing"));
    return;
  }
  if (!is_recheck_wanted()) return;
  if (has_passed) return offer_rechecks(course, request);
  explain_failure(context, course, std::move(request), run, is_asked);
}

}  // namespace grader
