// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks that the course's own code has no co_await expression that GCC 12 miscompiles. GCC
// destroys a temporary in such an expression twice, and tests can miss that. For example, a
// std::string of 16 or more characters is freed twice, but a shorter string owns no heap memory,
// and so nothing visibly fails.
#include <grader/course/catalogue.hpp>
#include <grader/course/checks/check.hpp>
#include <grader/course/git.hpp>
#include <grader/course/syntax/awaits.hpp>
#include <grader/course/text.hpp>

namespace grader {

void check_awaits(const Course& course, CheckReport& report) {
  const auto tracked = tracked_files(course.root);
  if (!tracked) return;  // check_style already reports this
  for (const std::string& path : *tracked) {
    if (!path.ends_with("pp") || path.starts_with("grader/tests/data/")) continue;
    if (!is_regular_file(course.root / path)) continue;
    for (const AwaitTrap& trap : await_traps(read_text(course.root / path)))
      report.add(path + ":" + std::to_string(trap.line),
                 say(trap.kind == AwaitTrap::Kind::temporary ? "check.awaited-temporary"
                                                             : "check.awaited-in-braces"));
  }
}

}  // namespace grader
