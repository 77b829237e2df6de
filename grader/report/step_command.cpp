// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/report/step_command.hpp>
#include <grader/report/told.hpp>

namespace grader {

std::string step_command(const Capsule& capsule, const Course& course, std::size_t columns) {
  const Test* const test = course.test(capsule.test);
  const std::optional<Verdict> verdict = verdict_of(capsule.verdict);
  if (test == nullptr || test->flavour != Flavour::explore || test->is_hidden) return "";
  if (!verdict || !is_red(*verdict) || verdict == Verdict::build || verdict == Verdict::refused)
    return "";
  std::string options;
  if (capsule.tree == "solutions") options += " --tree solutions";
  if (capsule.base == "labs" || capsule.base == "solutions") options += " --base " + capsule.base;
  if (capsule.seed != 1) options += " --seed " + std::to_string(capsule.seed);
  std::string schedule = capsule.choices;
  // Choice 0 is the default, so trailing zeros can be dropped.
  while (schedule.ends_with(" 0")) schedule.resize(schedule.size() - 2);
  const std::string command = "./grade step " + test->id;
  const std::string whole = command + " '" + schedule + "'" + options;
  // A capsule is untrusted input, and the user will paste this line into a shell. So the schedule
  // is included only if all of its characters are harmless.
  const bool is_plain = schedule.find_first_not_of("0123456789; aefiklnqrstuwx") == schedule.npos;
  return !schedule.empty() && is_plain && whole.size() <= columns ? whole : command + options;
}

}  // namespace grader
