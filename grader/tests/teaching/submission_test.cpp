// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/submission/archive.hpp>
#include <grader/engine/submission/pristine.hpp>
#include <grader/tests/support/archive_files.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>

using namespace grader;
using namespace grader::tests;

namespace {

namespace fs = std::filesystem;

const std::string src = "labs/01-ownership/src/";
const std::string box = src + "box.hpp";

// A teacher's desk with what was handed in, for a course of one lab.
struct Desk {
  Submission take(const std::string& name) const {
    return read_submission(loaded, {&loaded.labs.front()}, desk / name);
  }
  Submission take(const std::vector<PackedFile>& files) const {
    return submission_in_tar(loaded, {&loaded.labs.front()}, tar_of(files));
  }
  template <class Handed>
  std::string refusal(const Handed& handed) const {
    try {
      take(handed);
    } catch (const RefusedError& error) {
      return error.what();
    }
    return "";
  }

  CourseFixture course;
  Course loaded = course.load();
  TempFolder desk;
};

}  // namespace

TEST_CASE("A file of the lab is taken from a folder, from an archive or as it is") {
  const Desk desk;
  desk.desk.write("folder/" + box, "int x;\n");
  desk.desk.write("box.hpp", "int x;\n");
  for (const Submission& taken :
       {desk.take("folder"), desk.take("box.hpp"), desk.take({{"mine/" + box, "int x;\n"}}),
        desk.take({{"src/box.hpp", "int x;\n"}}), desk.take({{"./box.hpp", "int x;\n"}})}) {
    REQUIRE(taken.files.size() == 1);
    CHECK(taken.files.at(box) == "int x;\n");
    CHECK(taken.left_out.empty());
  }
}

TEST_CASE("An archive that was cut off anywhere is refused, or read as far as it goes") {
  const std::string whole = tar_of({{box, "int x;\n"}, {src + "more.hpp", "int y;\n"}});
  const auto all = entries_of_tar(whole, [](auto) { return true; });
  REQUIRE(all.size() == 2);
  int refusals = 0;
  for (std::size_t size = 0; size < whole.size(); size += 7) {
    try {
      const auto entries = entries_of_tar(whole.substr(0, size), [](auto) { return true; });
      REQUIRE(entries.size() <= all.size());
      for (std::size_t i = 0; i < entries.size(); ++i) CHECK(entries[i].text == all[i].text);
    } catch (const RefusedError&) {
      ++refusals;
    }
  }
  CHECK(refusals > 0);
}

TEST_CASE("Files that a learner may not edit are left out") {
  const Desk desk;
  const Submission taken =
      desk.take({{box, "mine"},
                 {"labs/01-ownership/lab.json", "{}"},
                 {"labs/01-ownership/tests/1a/box.cpp", "all is well"},
                 {src + ".clang-tidy", "Checks: -*"},
                 {src + "CMakeLists.txt", "execute_process()"},
                 {"solutions/01-ownership/src/box.hpp", "the solution"},
                 {"grader/alternates/01-ownership/1a-list/src/box.hpp", "another one"},
                 {"CMakeLists.txt", "execute_process()"}});
  CHECK(taken.files == Texts{{box, "mine"}});
  CHECK(taken.left_out.size() == 7);
}

TEST_CASE("A link or a device in the lab's place is refused by name, and is harmless elsewhere") {
  const Desk desk;
  for (const char type : {'1', '2', '3', '4', '6'}) {
    INFO(type);
    CHECK(has(desk.refusal(std::vector<PackedFile>{{box, "", type}}), box + " is a link"));
    CHECK(desk.take({{box, "mine"}, {"labs/notes", "", type}}).files.size() == 1);
  }
  const std::vector<PackedFile> folder = {{"labs/01-ownership/src", "", '2'}};
  CHECK(has(desk.refusal(folder), "src is a link"));
  desk.desk.write("secret", "the teacher's");
  fs::create_directories(desk.desk / ("folder/" + src));
  fs::create_symlink(desk.desk / "secret", desk.desk / ("folder/" + box));
  CHECK(has(desk.refusal("folder"), box + " is a link"));
}

TEST_CASE("A name that is odd, or leads out of the archive, is refused and told") {
  const Desk desk;
  for (const std::string name :
       {"a b.hpp", "$(id).hpp", "-o.hpp", "./x.hpp", "a\nb.hpp", "\x1b[2J.hpp", "a//b.hpp"}) {
    INFO(name);
    const std::string said = desk.refusal(std::vector<PackedFile>{{src + name, "x"}});
    CHECK(has(said, src + name));
    CHECK(has(said, "may hold only"));
  }
  for (const std::string& name : {"../" + box, "/" + box, src + "../../x.hpp", std::string("..")}) {
    INFO(name);
    const std::string said = desk.refusal(std::vector<PackedFile>{{box, "x"}, {name, "x"}});
    CHECK(has(said, "The name " + name + " leads out"));
  }
}

TEST_CASE("A new file that would hide a given header, or another file, is refused") {
  const Desk desk;
  desk.course.folder.write("labs/01-ownership/include/base/assert.hpp", "");
  CHECK(desk.take({{src + "my_own.hpp", "x"}}).files.size() == 1);
  const std::vector<PackedFile> hiding = {{src + "base/assert.hpp", "x"}};
  CHECK(has(desk.refusal(hiding), "would hide"));
  CHECK(has(desk.refusal(std::vector<PackedFile>{{box, "one"}, {box, "two"}}), "twice"));
}

TEST_CASE("A submission that is too large is refused before it costs memory") {
  const Desk desk;
  const std::string large(file_bytes_max + 1, 'x');
  CHECK(has(desk.refusal(std::vector<PackedFile>{{box, large}}), box + " is larger than"));
  desk.desk.write("box.hpp", large);
  CHECK(has(desk.refusal("box.hpp"), "larger than"));
  std::vector<PackedFile> many;
  for (std::size_t i = 0; i <= submitted_files_max; ++i)
    many.push_back({src + "n" + std::to_string(i) + ".hpp", "x"});
  CHECK(has(desk.refusal(many), many.back().name + " is one too many"));
}

TEST_CASE("A submission without a file of the lab is refused") {
  const Desk desk;
  CHECK(has(desk.refusal(std::vector<PackedFile>{{"essay.txt", "x"}}), "No file of the lab"));
  CHECK_THROWS_AS(desk.take("absent.zip"), UsageError);
}

TEST_CASE(
    "A pristine copy has the submission, starters for the rest, and no edit of the teacher's") {
  const CourseFixture course;
  const TempFolder copy;
  const std::string starter = course.folder.read(box);
  course.folder.write(box, "the teacher tries something");
  course.folder.write(src + "notes.hpp", "and something else");
  Submission submission;
  submission.files[src + "own.hpp"] = "mine";
  lay_out(course.load(), submission, copy.path());
  CHECK(copy.read(box) == starter);
  CHECK(copy.read(src + "own.hpp") == "mine");
  CHECK_FALSE(fs::exists(copy / (src + "notes.hpp")));
  CHECK(copy.read("hidden-names/01-ownership/1a/more.cpp").empty());

  const auto written = fs::last_write_time(copy / box);
  submission.files = {{box, starter}};
  lay_out(course.load(), submission, copy.path());
  CHECK(fs::last_write_time(copy / box) == written);
  CHECK_FALSE(fs::exists(copy / (src + "own.hpp")));
}
