// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/cli/recheck.hpp>

#include <grader/cli/progress.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/engine/judge/diagnosis.hpp>
#include <grader/report/terminal/focus.hpp>
#include <grader/report/terminal/undefined.hpp>

#include <fmt/format.h>

namespace grader {
namespace {

void run_with_assertions(const Context& context, const Course& course, const Request& request,
                         const RunResult& run, const std::string& way_out = "") {
  fmt::print(stderr, "{}{}\n", say("recheck.begins"), way_out.empty() ? "" : "\n" + way_out);
  const std::optional<RunResult> found =
      find_undefined(course, request, run, Recheck::library_assertions, progress_line(context));
  clear_progress();
  if (!found) return fmt::print(stderr, "{}\n", say("recheck.nothing"));
  const ReportOptions style{context.use_color(), false, context.columns(), !context.is_terminal()};
  deliver("\n" + undefined_report(*found, open_tests(run).empty(), course, style), "");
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
  if (is_asked && has_passed) run_with_assertions(context, course, request, run);
  if (is_asked || !is_recheck_wanted()) return;  // with --checked, the report has checked a failure
  if (has_passed) return offer_rechecks(course, request);
  const TestResult* const shown = most_direct_failure(run);
  if (shown == nullptr || shown->verdict != Verdict::wrong) return;
  if (shown->failure && shown->failure->is_assertion) return;
  request.tests = {course.test(shown->id)};
  if (request.tests.front()->flavour == Flavour::compile) return;
  run_with_assertions(context, course, request, run, say("recheck.skip"));
}

}  // namespace grader
