// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade course-check: for authors; is the course consistent with itself?
#include <grader/cli/arguments.hpp>
#include <grader/cli/context.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/checks/check.hpp>
#include <grader/course/checks/snippets.hpp>
#include <grader/engine/os/os.hpp>

#include <fmt/format.h>

#include <memory>

namespace grader {

namespace {

// What this very program says of itself: the pages are held against that.
std::string help_of(const std::string& verb) {
  std::vector<std::string> words = {std::filesystem::read_symlink("/proc/self/exe").string()};
  words.push_back(verb.empty() ? "help" : verb);
  words.emplace_back(verb.empty() ? all_commands : "--help");
  return os::run_process({words, {}, {}, {}}).output;
}

void course_check(Context& context, bool is_quick) {
  const Course course = load_course(context.root);  // without a teacher's changes
  CheckReport report = check_course(course);
  if (!is_quick) {
    for (Finding& finding : check_commands(course, help_of))
      report.findings.push_back(std::move(finding));
  }
  for (const Finding& finding : report.findings)
    fmt::print("{}: {}\n", finding.place, finding.sentence);
  for (const std::string& note : report.notes) fmt::print("{}\n", note);
  for (const std::string& total : report.totals) fmt::print("{}\n", total);
  if (report.findings.empty()) {
    fmt::print("{}\n", say("check.clean"));
  } else {
    fmt::print("{}\n", say("check.findings", report.findings.size()));
    context.exit_code = exit_failed;
  }
}

}  // namespace

void add_course_check(Arguments& arguments, Context& context) {
  const auto is_quick = std::make_shared<bool>(false);
  arguments.verb("course-check", say("check.about"))
      .flag("--quick", *is_quick, say("check.quick"))
      .example(say("check.example"))
      .action([&context, is_quick] { course_check(context, *is_quick); });
}

}  // namespace grader
