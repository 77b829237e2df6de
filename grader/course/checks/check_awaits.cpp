// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Checks that the course's own code has no co_await in the braces of an initializer. Tests can miss
// the leak that this causes: it needs a coroutine that is cancelled at that co_await, and a member
// that owns heap memory, which a short std::string does not.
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
    for (const unsigned line : awaits_in_braces(read_text(course.root / path)))
      report.add(path + ":" + std::to_string(line), say("check.awaited-in-braces"));
  }
}

}  // namespace grader
