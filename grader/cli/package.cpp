// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade package gradescope --lab 01 -o lab01.zip: for teachers; what a course platform wants.
#include <grader/cli/arguments.hpp>
#include <grader/cli/context.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/handout.hpp>
#include <grader/engine/package/package.hpp>
#include <grader/engine/teacher/teacher.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <memory>

namespace grader {

namespace {

const std::map<std::string, Platform> platforms = {{"gradescope", Platform::gradescope},
                                                   {"github-classroom", Platform::github_classroom},
                                                   {"autolab", Platform::autolab},
                                                   {"exercism", Platform::exercism}};

const std::map<Platform, int> platform_minutes_max = {{Platform::gradescope, 40},
                                                      {Platform::autolab, 15}};

struct PackageOptions {
  std::string platform;
  std::string lab;
  std::string tasks;
  std::string assignment;
  std::string out;
  int minutes = 0;  // 0: the platform's default
};

Platform platform_of(const std::string& word) {
  const auto found = platforms.find(word);
  if (found != platforms.end()) return found->second;
  std::vector<std::string> known;
  for (const auto& [name, ignored] : platforms) known.push_back(name);
  throw UsageError(
      say("package.unknown-platform", word, fmt::format("{}", fmt::join(known, ", "))));
}

void package(Context& context, const PackageOptions& options) {
  const Platform platform = platform_of(options.platform);
  if (options.lab.empty() == options.assignment.empty())
    throw UsageError(say("package.lab-missing"));
  if (options.out.empty()) throw UsageError(say("package.out-missing"));
  const Course& course = context.course();
  const std::string what =
      options.lab.empty() ? assignment_named(course, options.assignment).name : options.lab;
  PackagePlan plan = plan_package(course, platform, what, options.tasks);
  context.choose_points(listed_words(plan.what), true);
  require_listed_tests(course, select(course, {what}, false));
  if (const auto limit = platform_minutes_max.find(platform);
      limit != platform_minutes_max.end() && options.minutes > limit->second)
    throw UsageError(say("package.too-long", options.platform, limit->second));
  if (options.minutes > 0) plan.minutes = std::min(options.minutes, 24 * 60);
  const std::vector<std::string> leaks = make_package(course, plan, options.out);
  const bool is_whole = platform == Platform::gradescope || platform == Platform::autolab;
  for (const std::string& note : file_notes(course, is_whole ? nullptr : &plan.handout))
    fmt::print("{}\n", note);
  for (const std::string& leak : leaks) fmt::print("{}\n", leak);
  if (leaks.empty()) {
    if (!is_whole)
      for (const std::string& note : plan_notes(course, plan.handout)) fmt::print("{}\n", note);
    if (plan.assignment != nullptr && plan.assignment->written_points() > 0)
      fmt::print("{}\n", say("package.written", plan.assignment->written_points()));
    fmt::print("{}\n", say("package.made", options.out, options.platform));
    return;
  }
  fmt::print("{}\n", say("package.leaks", leaks.size(), options.out));
  context.exit_code = exit_failed;
}

}  // namespace

void add_package(Arguments& arguments, Context& context) {
  const auto options = std::make_shared<PackageOptions>();
  arguments.verb("package", say("package.about"))
      .operand("platform", options->platform, say("package.platform"), "PLATFORM", true)
      .option("--lab", options->lab, say("package.lab"))
      .option("--assignment", options->assignment, say("teacher.assignment"))
      .option("--tasks", options->tasks, say("package.tasks"))
      .option("--minutes", options->minutes, say("package.minutes"))
      .path("--out,-o", options->out, say("package.out"))
      .example(say("package.example"))
      .action([&context, options] { package(context, *options); });
}

}  // namespace grader
