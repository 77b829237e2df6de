// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests make copies of the course. Such a copy shares the object files of given code with the clone
// from which it was copied. The copy of ./grade submit reads the learner's.
#include <grader/course/original_course.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/object_store.hpp>
#include <grader/tests/support/temp_folder.hpp>

#include <catch2/catch.hpp>

#include <cstdlib>

namespace grader::original_store_test {
namespace {

namespace fs = std::filesystem;

constexpr const char* given_file = "labs/01-a/given/room/name.cpp";

// A course with one given source file. Its object file contains the source's path (__FILE__).
class GivenCourse {
 public:
  explicit GivenCourse(const fs::path& root, const std::string& more = "")
      : folder_(root / "build/plain"), toolchain_(recipe_in(folder_), files_) {
    write_text(root / given_file, "const char* name() { return __FILE__; }\n" + more);
    fs::create_directories(folder_ / "store/objects");
    prelude_ = make_prelude(toolchain_, {});
    unit = make_unit(UnitKind::given, {files_.find((root / given_file).string())}, toolchain_,
                     prelude_, nullptr);
  }

  bool has_object(const TestBuild& options = {}) const {
    return ObjectStore(folder_, options).has(unit);
  }
  std::string compile(const TestBuild& options = {}) const {
    return read_text(ObjectStore(folder_, options).compile(unit).file);
  }

  Unit unit;

 private:
  static Recipe recipe_in(const fs::path& folder) {
    Recipe recipe;
    recipe.compile = {{"c++", "-g1"}, folder};
    return recipe;
  }

  fs::path folder_;
  SourceFiles files_;
  Toolchain toolchain_;
  Prelude prelude_;
};

struct Clone {
  Clone() { ::setenv("PATINA_ORIGINAL", root.c_str(), 1); }
  Clone(const Clone&) = delete;
  Clone& operator=(const Clone&) = delete;
  Clone(Clone&&) = delete;
  Clone& operator=(Clone&&) = delete;
  ~Clone() { ::unsetenv("PATINA_ORIGINAL"); }

  TempFolder folder;
  fs::path root = folder.path();
  GivenCourse course{root};
};

TestBuild judge_mode() {
  TestBuild options;
  options.sandbox = {"env"};
  return options;
}

}  // namespace

TEST_CASE("a copy takes the object of given code that is the same in its clone, and no other") {
  const Clone clone;
  clone.course.compile();
  CHECK(GivenCourse(clone.root / "build/same").has_object());
  CHECK_FALSE(GivenCourse(clone.root / "build/edited", "int more;\n").has_object());
  GivenCourse judged(clone.root / "build/judged");
  judged.unit.sees_task = true;
  CHECK_FALSE(judged.has_object());
}

TEST_CASE("what one copy compiles serves the next, whose reports name its own files") {
  const Clone clone;
  const fs::path next = clone.root / "build/next";
  const std::string object = GivenCourse(clone.root / "build/first").compile();
  CHECK(GivenCourse(next).has_object());
  CHECK(has(object, (clone.root / given_file).string()));
  CHECK_FALSE(has(object, "build/first"));
  const std::string own = (next / given_file).string();
  CHECK(with_own_paths((clone.root / given_file).string() + " " + own, next) == own + " " + own);
}

TEST_CASE("judge mode neither takes from the clone's store nor adds to it") {
  const Clone clone;
  GivenCourse(clone.root / "build/first").compile(judge_mode());
  CHECK_FALSE(clone.course.has_object());
  clone.course.compile();
  CHECK_FALSE(GivenCourse(clone.root / "build/next").has_object(judge_mode()));
}

TEST_CASE("a build for a debugger compiles only the task's code and the tests again") {
  const TempFolder folder;
  GivenCourse course(folder.path(), "int next(int a_parameter) { return a_parameter + 1; }\n");
  CHECK_FALSE(has(course.compile(), "a_parameter"));
  TestBuild debugging;
  debugging.wants_variables = true;
  CHECK(course.has_object(debugging));
  course.unit.sees_task = true;
  CHECK(has(course.compile(debugging), "a_parameter"));
  CHECK_FALSE(has(course.compile(), "a_parameter"));
}

TEST_CASE("submit reads the learner's given code, and the judge of a class or platform does not") {
  const TempFolder folder;
  const fs::path copy = submit_copy_of(folder.path());
  const GivenCourse learners(folder.path());
  learners.compile();
  CHECK_FALSE(GivenCourse(folder.path() / "build/judge").has_object(judge_mode()));
  GivenCourse submitted(copy);
  submitted.unit.sees_task = true;
  CHECK_FALSE(submitted.has_object(judge_mode()));
  CHECK(GivenCourse(copy).has_object(judge_mode()));
  CHECK(with_own_paths((folder.path() / given_file).string(), copy) == copy / given_file);
  GivenCourse(copy, "int more;\n").compile(judge_mode());
  CHECK_FALSE(GivenCourse(folder.path(), "int more;\n").has_object());
}

}  // namespace grader::original_store_test
