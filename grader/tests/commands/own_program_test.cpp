// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/tools/own_program.hpp>

#include <unistd.h>
#include <catch2/catch.hpp>

namespace own_program_test {
namespace {

using namespace grader;
namespace fs = std::filesystem;

// A course with two labs. Its program includes the files of tasks 2a and 2b, and the reference of
// 2a includes the file of 1a. Nothing includes the file of 1b.
struct SmallCourse {
  SmallCourse() {
    course.root = fs::temp_directory_path() / ("patina-own-" + std::to_string(::getpid()));
    for (const char* const id : {"01", "02"}) {
      Lab& lab = course.labs.emplace_back();
      lab.id = lab.folder = id;
      for (const char letter : {'a', 'b'}) {
        Task& task = lab.tasks.emplace_back();
        task.id = {id[1], letter};
        task.files = {"src/" + task.id + ".hpp"};
        write_text(file("solutions", task.id), task.id == "2a" ? "#include <1a.hpp>\n" : "");
        write_text(file("labs", task.id), "not_implemented(\"" + task.id + "\", \"go\");\n");
      }
    }
    write_text(course.root / "labs/02/apps/city/main.cpp",
               "#include <2a.hpp>\n#include <2b.hpp>\n");
  }
  SmallCourse(const SmallCourse&) = delete;
  SmallCourse& operator=(const SmallCourse&) = delete;
  ~SmallCourse() { fs::remove_all(course.root); }

  [[nodiscard]] fs::path file(const char* tree, const std::string& task) const {
    return course.root / tree / std::string{'0', task[0]} / "src" / (task + ".hpp");
  }
  [[nodiscard]] fs::path header(const std::string& task) const {
    return course.root / "build/overlay/02/city" / (task + ".hpp");
  }
  [[nodiscard]] bool runs(const char* tree, const std::string& task) const {
    return has(read_text(header(task)), file(tree, task).string());
  }

  // Chooses the program's sources. Returns four lists of tasks, each followed by "|": those that
  // run the learner's code, and those that are undone, failing and stubbed.
  std::string choose() {
    judged.clear();
    const ProgramSources sources = choose_sources(course, course.labs[1], [&](const Task& task) {
      judged += task.id;
      return read_text(file("labs", task.id)) != "wrong";
    });
    lay_sources(course, course.root / "build", course.labs[1], sources);
    std::string text;
    for (const auto* tasks : {&sources.own, &sources.undone, &sources.failing, &sources.stubbed}) {
      for (const Task* const task : *tasks) text += task->id;
      text += "|";
    }
    return text;
  }

  Course course;
  std::string judged;
};

TEST_CASE_METHOD(SmallCourse, "own program: it runs the learner's code from the first task on") {
  CHECK(choose() == "|1a2a2b|||");
  CHECK(judged.empty());
  write_text(file("labs", "1a"), "");
  CHECK(choose() == "1a|2a2b|||");
  CHECK(runs("labs", "1a"));
  CHECK(runs("solutions", "2a"));
}

TEST_CASE_METHOD(SmallCourse, "own program: a task that fails, or whose file is gone, is lent") {
  write_text(file("labs", "2a"), "");
  CHECK(choose() == "2a|1a2b|||");
  write_text(file("labs", "2a"), "wrong");
  fs::remove(file("labs", "2b"));
  CHECK(choose() == "|1a2b|2a||");
  CHECK(runs("solutions", "2a"));
  CHECK(runs("solutions", "2b"));
}

TEST_CASE_METHOD(SmallCourse, "own program: a task that nothing includes is not judged") {
  write_text(file("labs", "1b"), "");
  CHECK(choose() == "|1a2a2b|||");
  CHECK(judged.empty());
  write_text(file("labs", "2b"), "#include <1b.hpp>\n");
  CHECK(choose() == "1b2b|1a2a|||");
}

TEST_CASE_METHOD(SmallCourse, "own program: tasks that share a file come from one tree") {
  course.labs[1].tasks[1].files.emplace_back("src/2a.hpp");
  write_text(file("labs", "2a"), "");
  CHECK(choose() == "|1a2b2a|||");
  write_text(file("labs", "2b"), "");
  CHECK(choose() == "2a2b|1a|||");
}

TEST_CASE_METHOD(SmallCourse, "own program: without a reference a task is the learner's") {
  fs::remove_all(course.root / "solutions" / "02");
  write_text(file("labs", "2a"), "#include <1a.hpp>\n");
  CHECK(choose() == "2a|1a||2b|");
  CHECK(judged.empty());
  CHECK(runs("labs", "2b"));
  CHECK(runs("solutions", "1a"));
}

TEST_CASE_METHOD(SmallCourse, "own program: an adapter stands in where no reference can") {
  for (const std::string task : {"1a", "1b"}) {
    write_text(course.root / "labs/02/adapters/aliases" / (task + ".hpp"), "");
    write_text(course.root / "labs/02/aliases" / (task + ".hpp"), "#include <" + task + ".hpp>\n");
  }
  write_text(course.root / "labs/02/apps/city/main.cpp",
             "#include <aliases/1a.hpp>\n#include <aliases/1b.hpp>\n");
  course.labs[0].tasks[1].uses = {"1a"};
  const auto is_adapted = [&](const std::string& task) {
    return has(read_text(header("aliases/" + task)), "/adapters/");
  };
  write_text(file("labs", "1b"), "");
  CHECK(choose() == "1b|1a|||");
  CHECK_FALSE(is_adapted("1a"));

  fs::remove_all(course.root / "solutions");
  CHECK(choose() == "||||");
  CHECK(is_adapted("1a"));
  CHECK(is_adapted("1b"));

  write_text(file("labs", "1a"), "");
  write_text(file("labs", "1b"), "wrong");
  CHECK(choose() == "1a||||");
  CHECK_FALSE(is_adapted("1a"));
  CHECK(is_adapted("1b"));
}

TEST_CASE_METHOD(SmallCourse, "own program: the same choice leaves the overlay untouched") {
  choose();
  const auto long_ago = fs::last_write_time(header("2a")) - std::chrono::hours(1);
  fs::last_write_time(header("2a"), long_ago);
  choose();
  CHECK((fs::last_write_time(header("2a")) == long_ago));
}

}  // namespace
}  // namespace own_program_test
