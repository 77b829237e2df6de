// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests of how this course's real pages look in a handout.
#include <grader/course/checks/snippets.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/handout.hpp>
#include <grader/engine/handout/open_page.hpp>
#include <grader/engine/handout/own_pages.hpp>

#include <catch2/catch.hpp>

using namespace grader;

// If a page were moved and its template were not, the handout would get the full course's page.
TEST_CASE("Each template of a handout replaces a page of the course") {
  const std::filesystem::path root = PATINA_ROOT;
  const auto templates = files_under(root / handout_templates);
  REQUIRE_FALSE(templates.empty());
  for (const auto& file : templates) {
    const auto replaced = file.lexically_relative(root / handout_templates);
    INFO("Move the template " << replaced << " along with its page");
    if (replaced != "evening.md") CHECK(std::filesystem::exists(root / replaced));
  }
}

TEST_CASE("The links of a handout's README lead to pages and headings") {
  const Course course = load_course(PATINA_ROOT);
  const std::string evening = GENERATE(as<std::string>{}, "", "01", "02", "03", "04", "05");
  const HandoutPlan plan = plan_handout(course, "05", evening);
  for (const char* const path : {"README.md", "README.zh-CN.md"}) {
    const Page readme = read_page(path, page_in_handout(course, plan, path));
    CHECK_FALSE(readme.links.empty());
    for (const Finding& finding : check_page_links(course.root, readme))
      FAIL_CHECK(finding.place << ": " << finding.sentence);
  }
}

TEST_CASE("No page of a handout invites the learner to see the reference first") {
  CHECK(open_page("# A\n\n**See it first:** run\nit.\n\nStays.\n") == "# A\n\nStays.\n");
  CHECK(open_page("# A\n\n## See it first\n\nRun.\n\nIt.\n\n## B\n") == "# A\n\n## B\n");
  CHECK(open_page("# A\n\n## See it first\n\nRun it.\n") == "# A\n");
  const Course course = load_course(PATINA_ROOT);
  const HandoutPlan plan = plan_handout(course, "03", "");
  for (const std::string& path : page_files(course.root)) {
    INFO(path);
    CHECK_FALSE(has(page_in_handout(course, plan, path), "See it first"));
  }
}

TEST_CASE("A lab's introduction says what the handout holds of the lab") {
  const Course course = load_course(PATINA_ROOT);
  const HandoutPlan plan = plan_handout(course, "03", "");
  CHECK(has(page_in_handout(course, plan, "docs/book/03-raft/README.md"), "do the tasks in order"));
  CHECK(has(page_in_handout(course, plan, "docs/book/04-mvcc/README.md"), "not handed out yet"));
}
