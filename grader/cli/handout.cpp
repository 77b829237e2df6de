// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ./grade handout DIR --through 03: for teachers; a course folder without the answers.
#include <grader/cli/arguments.hpp>
#include <grader/cli/context.hpp>
#include <grader/course/catalogue.hpp>
#include <grader/engine/handout/handout.hpp>
#include <grader/engine/teacher/teacher.hpp>

#include <fmt/format.h>
#include <memory>

namespace grader {

namespace {

struct HandoutOptions {
  std::string folder;
  std::string through;
  std::string workshop;
  std::string given;
  std::string withhold;
};

void handout(Context& context, const HandoutOptions& options) {
  const Course& course = context.course();
  if (options.through.empty()) throw UsageError(say("handout.through-missing"));
  HandoutPlan plan = plan_handout(course, options.through, options.workshop, options.given);
  withhold_everywhere(course, options.withhold, plan);
  require_listed_tests(course, select(course, {}, false));
  std::filesystem::path folder = std::filesystem::absolute(options.folder).lexically_normal();
  if (!folder.has_filename()) folder = folder.parent_path();  // it ended in a slash
  const Handout made = make_handout(course, plan, folder);
  for (const std::string& note : file_notes(course, &plan)) fmt::print("{}\n", note);
  for (const std::string& leak : made.leaks) fmt::print("{}\n", leak);
  if (!made.leaks.empty()) {
    fmt::print("{}\n", say("handout.leaks", made.leaks.size(), options.folder));
    context.exit_code = exit_failed;
    return;
  }
  const bool is_evening = plan.workshop != nullptr;
  fmt::print("{}\n", say("handout.made", options.folder, plan.through->id, made.files));
  for (const std::string& note : plan_notes(course, plan)) fmt::print("{}\n", note);
  fmt::print("{}\n", say(is_evening ? "handout.try-workshop" : "handout.try", options.folder));
}

}  // namespace

void add_handout(Arguments& arguments, Context& context) {
  const auto options = std::make_shared<HandoutOptions>();
  arguments.verb("handout", say("handout.about"))
      .operand("folder", options->folder, say("handout.folder"), "DIR", true)
      .option("--through", options->through, say("handout.through"))
      .option("--workshop", options->workshop, say("handout.workshop"))
      .option("--given", options->given, say("handout.given"))
      .option("--withhold", options->withhold, say("handout.withhold"))
      .example(say("handout.example"))
      .action([&context, options] { handout(context, *options); });
}

}  // namespace grader
