// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests of the steps in hints.md: which passages of a hint are shown for a test, and how
// course-check reports a wrong marker.
#include <grader/course/checks/check.hpp>
#include <grader/course/hint_steps.hpp>
#include <grader/course/text.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>

namespace grader {
namespace {

const std::string marked_hints_file = "labs/01-ownership/hints.md";
const std::string marked_hints =
    "## 1a\n\n<!-- step end: 01 -->\n<!-- step copy: 02 -->\n\n### 1. Nudge\n\nThink.\n\n"
    "### 2. Where\n\nLook.\n\n<!-- for: copy -->\n\nThere.\n\n"
    "### 3. How\n\n<!-- for: end -->\n\n- So.\n\n<!-- for: copy -->\n\n- Thus.\n";

// In this course 1a.02 has a rule of its own. 1a.01 and its hidden sibling have the other.
std::string findings_with_mark(const std::string& from, const std::string& to,
                               const std::string& weight_of_02 = "1") {
  const CourseFixture fixture;
  const std::string of_lab = "labs/01-ownership/lab.json";
  fixture.replace(of_lab, "\"own.once\"},\n    {\"id\": \"1a.h01\"",
                  "\"own.twice\"},\n    {\"id\": \"1a.h01\"");
  fixture.replace(of_lab, R"("rules": [)",
                  R"("rules": [{"id": "own.twice", "sentence": "Twice.", "source": "The book"},)");
  fixture.replace(of_lab, R"(1, "flavour": "compile")", weight_of_02 + R"(, "flavour": "compile")");
  fixture.folder.write(marked_hints_file, marked_hints);
  fixture.replace(marked_hints_file, from, to);
  std::string text;
  for (const Finding& finding : check_course(fixture.load()).findings) text += finding.sentence;
  return text;
}

}  // namespace

TEST_CASE("A test gets the passages of its step, and a hidden test those of its sibling") {
  const CourseFixture fixture;
  fixture.folder.write(marked_hints_file, marked_hints);
  const Course course = fixture.load();
  const auto rungs = read_hints(course.root, course.labs[0]).at("1a");
  const auto steps = read_hint_steps(course.root, course.labs[0]).at("1a");
  const auto hint = [&](std::size_t rung, const std::string& id) {
    return text_about(rungs[rung - 1], steps_about(steps, course.test(id)));
  };
  CHECK(hint(2, "1a.01") == "Look.");
  CHECK(hint(2, "1a.02") == "Look.\n\nThere.");
  CHECK(hint(3, "1a.02") == "- Thus.");
  CHECK(hint(3, "1a.h01") == hint(3, course.test("1a.h01")->sibling));
  CHECK(hint(3, "no test") == "- So.\n- Thus.");
  CHECK(rungs[2].text == "- So.\n- Thus.");
}

TEST_CASE("course-check names each wrong mark in the hints") {
  CHECK(findings_with_mark("end: 01", "end: 01-02").empty());
  CHECK(has(findings_with_mark("end: 01", "end: 01-03"), "1a.03, which is not a public test"));
  CHECK(has(findings_with_mark("end: 01", "end: 02-01"), "1a.02-01, which is not"));
  CHECK(has(findings_with_mark("end: 01", "end: h01"), "1a.h01, which is not"));
  CHECK(has(findings_with_mark("end: 01", "end:"), "lists no test"));
  CHECK(has(findings_with_mark("for: end", "for: copy"), "hint 3 of 1a says nothing"));
  CHECK(has(findings_with_mark("for: end", "for: end ned"), "ned, which is not a step"));
  CHECK(has(findings_with_mark("for: end", "for end"), "malformed mark"));
}

TEST_CASE("course-check demands that half of a core task's steps earn a tenth of its points") {
  CHECK(findings_with_mark("end: 01", "end: 01", "45").empty());  // 5 of 50
  CHECK(has(findings_with_mark("end: 01", "end: 01", "46"), "step end of hints.md, earn 5 of"));
  // A test that the second step lists too does not pass after the first.
  CHECK(has(findings_with_mark("copy: 02", "copy: 01-02"), "earn 0 of"));
  // Of three steps, two count.
  const std::string three = "copy: 02 -->\n<!-- step more: 01";
  CHECK_FALSE(has(findings_with_mark("copy: 02", three), "a tenth"));
}

}  // namespace grader
