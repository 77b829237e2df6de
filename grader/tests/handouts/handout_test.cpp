// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/parts.hpp>
#include <grader/course/starters/reset.hpp>
#include <grader/course/starters/starter.hpp>
#include <grader/course/workshop.hpp>
#include <grader/engine/handout/handout.hpp>
#include <grader/engine/handout/open_regions.hpp>
#include <grader/engine/handout/update.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>

using namespace grader;

namespace {

namespace fs = std::filesystem;

const std::string box = "labs/01-ownership/src/box.hpp";
const std::string solved = "solutions/01-ownership/src/box.hpp";
const std::string page = "docs/01.md";

std::string ask_git(const fs::path& folder, std::vector<std::string> words) {
  words.insert(words.begin(), {"git", "-C", folder.string()});
  return os::run_process({words, {}, {}, {}}).output;
}

// A small course whose files git knows, and what a teacher makes of it.
struct Teacher {
  Teacher() { ask_git(course.folder.path(), {"init", "-q"}); }

  Handout make(const std::string& name, const std::string& workshop = "") const {
    ask_git(course.folder.path(), {"add", "-A"});
    const Course loaded = course.load();
    return make_handout(loaded, plan_handout(loaded, "01", workshop), desk / name);
  }
  std::string read(const std::string& file) const { return read_text(desk / file); }
  bool has_file(const std::string& file) const { return fs::exists(desk / file); }

  CourseFixture course;
  TempFolder desk;
};

std::string usage_error(const std::function<void()>& act) {
  try {
    act();
  } catch (const UsageError& error) {
    return error.what();
  }
  return "";
}

}  // namespace

TEST_CASE("A handout holds what learners need, and no answer") {
  const Teacher teacher;
  teacher.course.folder.write("build/CMakeCache.txt", "a build file\n");
  teacher.course.folder.write(".gitignore", "/build/\n");
  teacher.course.folder.write(box, "the teacher's own work\n");
  teacher.course.folder.write("labs/01-ownership/server/tests/mutants/x.diff", "a mutant\n");
  const Handout handout = teacher.make("new");
  REQUIRE(handout.leaks == std::vector<std::string>());
  CHECK(teacher.read("new/" + box) == strip(teacher.course.folder.read(solved), "box.hpp").text);
  CHECK(teacher.has_file("new/labs/01-ownership/tests/1a/box.cpp"));
  CHECK_FALSE(teacher.has_file("new/labs/01-ownership/server/tests"));
  for (const std::string absent : {"solutions", "grader/hidden", "grader/mutants",
                                   "grader/alternates", "build", "new.unchecked"})
    CHECK_FALSE(teacher.has_file("new/" + absent));
  CHECK(lines_of(ask_git(teacher.desk / "new", {"log", "--format=%an %s"})) ==
        std::vector<std::string>{"Patina Patina, labs 01 to 01"});
  CHECK(ask_git(teacher.desk / "new", {"status", "--short"}).empty());
}

TEST_CASE("A handout brings starters back, and leaves hidden tests to the teacher") {
  const Teacher teacher;
  teacher.make("new");
  const Course course = load_course(teacher.desk / "new");
  const auto starters = files_named(course, "1a", course.root);
  REQUIRE(starters.size() == 1);
  CHECK(starters[0].text == teacher.read("new/" + box));
  CHECK_FALSE(is_test_here(course, *course.test("1a.h01")));
  CHECK(is_test_here(course, *course.test("1a.01")));
  CHECK(has(usage_error([&] { require_solutions(course, course.labs[0]); }), "--tree labs"));
}

TEST_CASE("A handout that would show an answer is not made") {
  const Teacher teacher;
  std::string answer;
  for (int i = 20; i < 25; ++i) answer += "      work(" + std::to_string(i) + ");\n";
  const std::string text = teacher.course.folder.read(page);
  SECTION("the code of a solution") { teacher.course.folder.write(page, text + answer); }
  SECTION("a hidden test") { teacher.course.folder.write(page, text + "\"[1a.h01]\"\n"); }
  SECTION("the teacher's own folder") {
    teacher.course.folder.write(page, text + (teacher.course.folder / "notes").string());
  }
  const Handout handout = teacher.make("new");
  REQUIRE(handout.leaks.size() == 1);
  CHECK(has(handout.leaks[0], page));
  CHECK_FALSE(teacher.has_file("new"));
  CHECK_FALSE(teacher.has_file("new.unchecked"));
}

TEST_CASE("A page's snippet of a solution is not handed out") {
  const Teacher teacher;
  teacher.course.folder.write(
      page, "# Ownership\n\n<!-- snippet: solutions/x.hpp -->\n```cpp\nwork(1);\n```\nSo.\n");
  REQUIRE(teacher.make("new").leaks.empty());
  CHECK_FALSE(has(teacher.read("new/" + page), "work"));
  CHECK(has(teacher.read("new/" + page), "\nSo.\n"));
}

TEST_CASE("A workshop's handout leaves only the parts of its path to write") {
  const Teacher teacher;
  const std::string text = teacher.course.folder.read(solved);
  teacher.course.folder.write(solved, text +
                                          "void rest() {\n  // BEGIN SOLUTION(1a)\n"
                                          "  // STUB: not_implemented();\n  rest_of_it();\n"
                                          "  // END SOLUTION\n}\n");
  CHECK(has(usage_error([&] { teacher.make("new", "01"); }), "workshop_parts"));
  teacher.course.replace("labs/01-ownership/lab.json", "\"workshop\"",
                         "\"workshop_parts\": [\"src/box.hpp make\"], \"workshop\"");
  REQUIRE(teacher.make("new", "01").leaks.empty());
  const std::string starter = teacher.read("new/" + box);
  CHECK(has(starter, "make() {\n  not_implemented();\n}"));
  CHECK(has(starter, "rest() {\n  rest_of_it();\n}"));
  CHECK(tasks_given(teacher.desk / "new").empty());  // 1a is still to do
}

TEST_CASE("A given lab is handed out complete, and an update keeps the learner's version") {
  const Teacher teacher;
  teacher.make("mine");
  teacher.desk.write("mine/" + box, "my own work\n");
  const Course course = teacher.course.load();
  const fs::path newer = teacher.desk / "newer";
  REQUIRE(make_handout(course, plan_handout(course, "01", "", "01"), newer).leaks.empty());
  CHECK(has(teacher.read("newer/" + box), "work(39);"));
  CHECK_FALSE(has(teacher.read("newer/" + box), "SOLUTION"));
  CHECK_FALSE(teacher.has_file("newer/grader/hidden"));
  CHECK(tasks_given(newer) == std::set<std::string>{"1a"});
  CHECK(update(teacher.desk / "mine", newer).given_labs == std::set<std::string>{"01"});
  CHECK(teacher.read("mine/" + box) == "my own work\n");
  const Course mine = load_course(teacher.desk / "mine");
  CHECK(files_named(mine, "01", mine.root).at(0).text == teacher.read("newer/" + box));
}

TEST_CASE("A given lab has to be one that is handed out, and not the workshop's") {
  load_catalogue(PATINA_ROOT);
  const Course course = load_course(PATINA_ROOT);
  CHECK(plan_handout(course, "05", "", "01,03").given == std::set<std::string>{"01", "03"});
  CHECK(has(usage_error([&] { plan_handout(course, "02", "", "03"); }), "--through"));
  CHECK(has(usage_error([&] { plan_handout(course, "02", "02", "02"); }), "--workshop"));
  CHECK(has(usage_error([&] { plan_handout(course, "02", "", "1z"); }), "The labs are"));
}

TEST_CASE("A handout's own pages take sections of the course's, and name its labs") {
  const Teacher teacher;
  const std::string pattern = "grader/engine/handout/pages/README.md";
  teacher.course.folder.write("README.md", "# All\n\n## Kept\n\nYes.\n\n## Demo\n\nNo.\n");
  teacher.course.folder.write(pattern, "Run @FIRST@.\n@LABS@\n<!-- section: Kept -->\nEnd.\n");
  REQUIRE(teacher.make("new").leaks.empty());
  const std::string readme = teacher.read("new/README.md");
  CHECK(readme.starts_with("Run 1a.\n"));
  CHECK(has(readme, "[01 Ownership](labs/01-ownership/README.md)"));
  CHECK(readme.ends_with("## Kept\n\nYes.\nEnd.\n"));
  CHECK(has(teacher.read("new/labs/01-ownership/README.md"), "in order"));
  teacher.course.replace("README.md", "## Kept", "## Renamed");
  CHECK(has(usage_error([&] { teacher.make("newer"); }), "Kept"));
}

TEST_CASE("An update finds main in a repository whose HEAD names another branch") {
  const Teacher teacher;
  teacher.make("mine");
  const std::string bare = (teacher.desk / "bare.git").string();
  ask_git(teacher.desk.path(), {"init", "-q", "--bare", "--initial-branch=trunk", bare});
  ask_git(teacher.desk / "mine", {"push", "-q", bare, "main"});
  const fs::path fetched = newer_handout(teacher.desk / "mine", bare);
  CHECK(read_text(fetched / box) == teacher.read("mine/" + box));
}

TEST_CASE("A workshop leaves functions to write that the lab's solution has") {
  load_catalogue(PATINA_ROOT);
  const Course course = load_course(PATINA_ROOT);
  for (const Lab& lab : course.labs) {
    std::set<std::string> named, blank;
    for (const WorkshopPart& part : blank_parts(lab)) named.insert(part.function);
    for (const Region& region : blank_regions(course, plan_handout(course, lab.id, lab.id)))
      if (course.lab_of(*course.task(region.task)).id == lab.id) blank.insert(name_of(region));
    INFO("lab " << lab.id);
    CHECK(blank == named);
  }
}

TEST_CASE("A handout that cannot be made says what to do next") {
  const Teacher teacher;
  const Course course = teacher.course.load();
  teacher.desk.write("full/mine", "");
  CHECK(has(usage_error([&] { teacher.make("full"); }), "Name a new folder"));
  teacher.desk.write("new.unchecked/notes.txt", "mine\n");
  CHECK(has(usage_error([&] { teacher.make("new"); }), "new.unchecked"));
  CHECK(teacher.read("new.unchecked/notes.txt") == "mine\n");
  CHECK(has(usage_error([&] { plan_handout(course, "07", ""); }), "The labs are 01."));
  CHECK(has(usage_error([&] { plan_handout(course, "01", "07"); }), "The labs are 01."));
  const CourseFixture without_git;
  const Course unknown = without_git.load();
  CHECK(has(usage_error([&] {
              make_handout(unknown, plan_handout(unknown, "01", ""), teacher.desk / "new");
            }),
            "git init && git add -A"));
}

TEST_CASE("An update brings the course's fixes and keeps what the learner edited") {
  const Teacher teacher;
  const std::string test = "labs/01-ownership/tests/1a/box.cpp";
  const std::string hints = "labs/01-ownership/hints.md";
  const std::string readme = "labs/01-ownership/README.md";
  teacher.make("mine");
  teacher.desk.write("mine/" + box, "my own work\n");
  teacher.desk.write("mine/" + readme, "# My notes\n");
  teacher.desk.write("mine/" + hints, "my own hints\n");
  teacher.course.replace(solved, "// A Box.", "// A Box, with a better contract.");
  teacher.course.replace(test, "destroys its", "destroys the");
  teacher.course.replace(hints, "Think.", "Think again.");
  teacher.course.folder.write("docs/new.md", "# New\n");
  teacher.course.replace(page, "# Ownership", "# Ownership\n\n[New](new.md)");
  teacher.make("newer");

  const fs::path mine = teacher.desk / "mine";
  const Update done = update(mine, teacher.desk / "newer");
  CHECK(teacher.read("mine/" + box) == "my own work\n");
  CHECK(teacher.read("mine/" + readme) == "# My notes\n");  // the course did not change it
  CHECK(has(teacher.read("mine/" + test), "destroys the"));
  CHECK(teacher.has_file("mine/docs/new.md"));
  REQUIRE(done.conflicts.size() == 2);
  CHECK(done.conflicts[0].path == hints);  // no learner's file: the course's is in place
  CHECK(has(teacher.read("mine/" + hints), "Think again."));
  CHECK(read_text(mine / done.conflicts[0].other) == "my own hints\n");
  CHECK(done.conflicts[1].path == box);
  CHECK(has(read_text(mine / done.conflicts[1].other), "a better contract"));

  const Update again = update(mine, teacher.desk / "newer");
  CHECK(again.changed + again.added + again.removed + again.conflicts.size() == 0);
}

TEST_CASE("An update brings a newer contract into the learner's file, also after an older one") {
  const Teacher teacher;
  teacher.make("mine");
  teacher.course.replace(solved, "// A Box.", "// A better Box.");
  teacher.make("newer");
  for (int update_number = 1; update_number <= 2; ++update_number) {
    teacher.desk.write("mine/" + box, "// A Box.\nvoid make() { mine(); }\n");
    CHECK(update(teacher.desk / "mine", teacher.desk / "newer").conflicts.empty());
    CHECK(teacher.read("mine/" + box) == "// A better Box.\nvoid make() { mine(); }\n");
  }
}

TEST_CASE("An update takes nothing from what is no fresh handout") {
  const Teacher teacher;
  teacher.make("mine");
  teacher.make("theirs");
  const auto take = [&] { update(teacher.desk / "mine", teacher.desk / "theirs"); };
  teacher.desk.write("theirs/" + box, "a neighbour's answer\n");
  CHECK(has(usage_error(take), "was edited there"));
  teacher.desk.write("theirs/grader/handout.json",
                     R"({"format": 1, "through": "01", "workshop": "", "files": {"../x": "0"}})");
  CHECK(has(usage_error(take), "not a valid record"));
  CHECK(has(usage_error([&] { newer_handout(teacher.desk / "mine", ""); }), "./grade update"));
}

TEST_CASE("A handout that was cloned knows where its updates are") {
  const Teacher teacher;
  teacher.make("published");
  ask_git(teacher.desk.path(), {"clone", "-q", "published", "mine"});
  const fs::path fetched = newer_handout(teacher.desk / "mine", "");
  CHECK(read_text(fetched / box) == teacher.read("published/" + box));
}
