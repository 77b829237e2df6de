// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The digest of a task's public tests changes if and only if their code does.
#include <grader/course/text.hpp>
#include <grader/engine/handout/handout.hpp>
#include <grader/engine/submission/stamp.hpp>
#include <grader/tests/main/skip.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>

using namespace grader;

namespace {

std::string stamp_of_all_labs(const Course& course) {
  std::set<const Lab*> labs;
  for (const Lab& lab : course.labs) labs.insert(&lab);
  return stamp_for(course, labs);
}

}  // namespace

TEST_CASE("a handout has the digests of its course", "[stamp]") {
  const Course course = load_course(PATINA_ROOT);
  if (!std::filesystem::exists(course.root / ".git"))
    return tests::skip("this course has no git history, and so it cannot make a handout");
  HandoutPlan plan = plan_handout(course, course.labs.back().id, "");
  withhold_everywhere(course, "hints,answers", plan);
  const TempFolder handout;
  write_files(handout.path(), contents_of(course, plan));
  CHECK(stamp_of_all_labs(load_course(handout.path())) == stamp_of_all_labs(course));
}

TEST_CASE("a digest covers the code that a task's public tests include", "[stamp]") {
  const CourseFixture course;
  const std::string tests = "labs/01-ownership/tests/";
  course.folder.write(tests + "1a/a.cpp", "#include \"../1b/world.hpp\"\nint a;\n");
  course.folder.write(tests + "1b/world.hpp", "#include <testkit/raft/cluster.hpp>\n");
  const auto changes_digest = [&](const std::string& file, const std::string& text) {
    const std::string before = stamp_of_all_labs(course.load());
    course.folder.write(file, text);
    return has_other_tests(before, stamp_of_all_labs(course.load()), "1a");
  };
  CHECK(changes_digest(tests + "1a/sim/more.cpp", "int b;\n"));
  CHECK(changes_digest(tests + "subject.cpp", "int c;\n"));
  CHECK(changes_digest("grader/testkit/include/testkit/raft/cluster.hpp", "int d;\n"));
  CHECK(changes_digest("grader/testkit/raft/referee.cpp", "int e;\n"));
  CHECK_FALSE(changes_digest(tests + "1a/sim/more.cpp", "// A comment.\r\nint  b ;\r\n"));
  CHECK_FALSE(changes_digest(tests + "1a/a.cpp~", "int f;\n"));
  CHECK_FALSE(changes_digest(tests + "1b/other.cpp", "int g;\n"));
  CHECK_FALSE(changes_digest("grader/hidden/01-ownership/1a/new.cpp", "int h;\n"));
  CHECK_FALSE(changes_digest("grader/testkit/mvcc/table.cpp", "int i;\n"));
}

TEST_CASE("the timeout of a test that passes counts only for an older stamp", "[stamp]") {
  const CourseFixture course;
  const std::string stamp =
      stamp_among({{stamp_file, Entry::Kind::file, stamp_of_all_labs(course.load())}});
  const std::string older = stamp.substr(0, stamp.find("code 1a"));
  course.replace("labs/01-ownership/lab.json", "\"timeout_s\": 5", "\"timeout_s\": 9");
  const std::string own = stamp_of_all_labs(course.load());
  CHECK(other_tests(stamp, own, "1a", {"1a.01"}).empty());
  CHECK(other_tests(stamp, own, "1a", {}).at(0) == "the timeout of 1a.01 was 5 s, and is 9 s");
  CHECK(other_tests(older, own, "1a", {"1a.01"}).size() == 1);
}

TEST_CASE("only the well-formed lines of a stamp are read", "[stamp]") {
  const auto stamp_of = [](const std::string& text) {
    return stamp_among({{"a.zip/work\\.patina\\submitted", Entry::Kind::file, text}});
  };
  CHECK(stamp_of("version 0.6.0\r\n<b>\r\ntests 1a 0f\r\n") == "version 0.6.0\ntests 1a 0f\n");
  CHECK(stamp_of("version =cmd()\ntests 1a 0f\n").empty());
  CHECK(stamp_of("version " + std::string(100'000, '1')).empty());
}
