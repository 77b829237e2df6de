// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A handout holds nothing that its teacher did not choose to give.
#include <grader/course/teacher_records.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/course_files.hpp>
#include <grader/engine/handout/handout.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>

namespace grader::own_files_test {
namespace {

using Names = std::vector<std::string>;

const std::string lab = "labs/01-ownership/";

struct TeachersClone : CourseFixture {
  TeachersClone() {
    folder.write("CHANGELOG.md", "# Changes\n");
    git({"init", "-q"});
  }

  void git(Names words) const {
    words.insert(words.begin(), {"git", "-C", folder.path().string(), "-c", "user.name=A", "-c",
                                 "user.email=a@b.example", "-c", "commit.gpgSign=false"});
    REQUIRE(os::run_process({words, {}, {}, {}}).status == 0);
  }
  void commit() const {
    git({"add", "-A"});
    git({"commit", "-qm", "All"});
  }
};

}  // namespace

TEST_CASE("own files: a teacher's file stays out of a handout, and the command names it") {
  const TeachersClone clone;
  const Names own = {"docs/exam-key.md",   "docs/key.py",   "docs/pictures/key.png",  "exam-key.md",
                     lab + "exam-key.txt", lab + "key.cpp", lab + "tests/exam-key.md"};
  const auto write_own = [&] {
    for (const std::string& file : own) clone.folder.write(file, "42\n");
  };
  SECTION("added to a clone") {
    clone.commit();
    write_own();
    clone.replace("docs/01.md", "# Ownership", "# Ownership\n\n[For me](exam-key.md)");
  }
  SECTION("in the first commit of a course that came as a zip") { write_own(); }
  clone.commit();
  const Course course = clone.load();
  const HandoutPlan plan = plan_handout(course, "01", "");
  const TempFolder desk;
  REQUIRE(make_handout(course, plan, desk / "new").leaks.empty());
  for (const std::string& file : own) CHECK_FALSE(std::filesystem::exists(desk / "new" / file));
  CHECK(course_files(course).left_out == own);
  CHECK_THAT(file_notes(course, &plan).at(0), Catch::Contains("your own: docs/exam-key.md"));
}

TEST_CASE("own files: new tests go with what they use, and a new chapter with its pictures") {
  const TeachersClone clone;
  clone.commit();
  const Names needed = {"docs/mine.md",
                        "docs/pictures/mine.png",
                        "grader/hidden/01-ownership/1a/new.cpp",
                        lab + "given/helper/helper.cpp",
                        lab + "include/helper.hpp",
                        lab + "tests/1a/new.cpp",
                        lab + "tests/transcripts/story.txt"};
  const Names unused = {lab + "apps/midterm/main.cpp", lab + "bench/key.cpp",
                        lab + "include/key.hpp", lab + "tests/1a/key.cpp",
                        lab + "tests/transcripts/key.txt"};
  for (const Names& files : {needed, unused})
    for (const std::string& file : files) clone.folder.write(file, "// new\n");
  clone.folder.write(lab + "tests/1a/new.cpp", "#include <string>\n\"[1a.02]\" play(\"story\");\n");
  clone.folder.write(lab + "given/helper/helper.cpp", "#include <helper.hpp>\n");
  clone.folder.write("docs/mine.md", "![A picture](pictures/mine.png)\n");
  clone.replace(lab + "lab.json", "docs/01.md#1a-box", "docs/mine.md");
  clone.replace(lab + "README.md", "# Lab 01", "# Lab 01\n\n[Ours](../../docs/01.md)");
  SECTION("untracked") { clone.folder.write(lab + "tests/1a/new.cpp~", "// a backup\n"); }
  SECTION("committed") { clone.commit(); }
  const CourseFiles files = course_files(clone.load());
  CHECK(files.needed == needed);
  CHECK(files.left_out == unused);
}

TEST_CASE("own files: old records join those of another clone in teacher/") {
  const TempFolder clone;
  clone.write(".grader/withheld-hints.txt", "1a\n1b\n");
  clone.write("teacher/withheld-hints.txt", "1b\r\n1c");
  const std::set<std::string> all = {"1a", "1b", "1c"};
  CHECK(recorded_lines(clone.path(), withheld_hints_record) == all);
  move_old_records(clone.path());
  CHECK(clone.read("teacher/withheld-hints.txt") == "1a\n1b\n1c\n");
  CHECK(std::filesystem::is_empty(clone / ".grader"));
  CHECK_FALSE(has_teachers_settings(clone.path()));
}

}  // namespace grader::own_files_test
