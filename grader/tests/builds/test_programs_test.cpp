// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What the grader compiles for a test, and what it reuses. These tests use a tiny course, in which
// each test returns a number, and a program's exit code is the sum of its tests' numbers.
#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/test_programs.hpp>
#include <grader/tests/support/temp_folder.hpp>

#include <catch2/catch.hpp>

#include <chrono>

namespace grader::test_programs_test {
namespace {

namespace fs = std::filesystem;

constexpr const char* learners_file = "labs/01-a/src/patina/value.hpp";
constexpr int not_built = -1;

constexpr const char* little_cmake = R"(cmake_minimum_required(VERSION 4.4)
project(little LANGUAGES CXX)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
add_library(runner OBJECT main.cpp)
foreach(tree labs solutions)
  foreach(flavour plain sim)
    set(target patina_01_${tree}_${flavour})
    add_library(${target} OBJECT EXCLUDE_FROM_ALL grader/testkit/pch.cpp)
    target_include_directories(${target} PRIVATE ${tree}/01-a/src labs/01-a/include)
    file(GENERATE OUTPUT recipes/${target}
         CONTENT "prelude little.hpp\ntarget runner\nlink $<TARGET_OBJECTS:runner>\n")
  endforeach()
endforeach()
)";

std::string value_header(const std::string& body) {
  return "#pragma once\ninline int value() { return " + body + "; }\n";
}

class LittleCourse {
 public:
  LittleCourse() {
    load_catalogue(PATINA_ROOT);
    folder.write("CMakeLists.txt", little_cmake);
    folder.write("main.cpp", "int sum = 0;\nint main() { return sum; }\n");
    folder.write("grader/testkit/pch.cpp", "");
    folder.write("labs/01-a/include/little.hpp",
                 "#pragma once\nextern int sum;\n#define TEST_CASE(...) static int run(); "
                 "static int added = sum += run(); static int run()\n");
    folder.write(learners_file, value_header("1"));
    folder.write("solutions/01-a/src/patina/value.hpp", value_header("1"));
    give("twice", "#include <patina/value.hpp>\nint twice() { return 2 * value(); }\n");
    give("ten", "int ten() { return 10; }\n");
    Lab& lab = course_.labs.emplace_back();
    lab.id = "01";
    lab.folder = "01-a";
    lab.tasks.emplace_back().id = "1a";
    lab.tasks.back().files = {"src/patina/value.hpp"};
    course_.root = folder.path();
    add_test("1a.01", "value", "value()");
    add_test("1a.02", "twice", "twice()");
    add_test("1a.03", "ten", "ten()");
  }

  void give(const std::string& name, const std::string& source) const {
    folder.write("labs/01-a/include/patina/" + name + ".hpp", "int " + name + "();\n");
    folder.write("labs/01-a/given/room/" + name + ".cpp",
                 "#include <patina/" + name + ".hpp>\n" + source);
  }

  void add_test(const std::string& id, const std::string& header, const std::string& number,
                const std::string& declarations = "") {
    Test& test = course_.labs.front().tests.emplace_back();
    test.id = id;
    test.task = "1a";
    test.is_hidden = has(id, "h");
    folder.write((test.is_hidden ? "grader/hidden/01-a/1a/" : "labs/01-a/tests/1a/") + id + ".cpp",
                 "#include <patina/" + header + ".hpp>\n" + declarations + "TEST_CASE(\"" + id +
                     " T\", \"[" + id + "]\") { return " + number + "; }\n");
  }

  // Builds these tests, and returns the exit code of the program that contains the first one.
  int run(const std::vector<std::string>& ids, const fs::path& variant = {}) {
    std::vector<WantedTest> wanted;
    wanted.reserve(ids.size());
    for (const std::string& id : ids)
      wanted.push_back({course_.test(id), variant.empty() ? code : Code::solutions_on_solutions});
    TestBuild options;
    options.variant = variant;
    const std::size_t before = objects();
    result = build_tests(course_, wanted, options, [](auto&&...) {});
    compiled = objects() - before;
    INFO(result.output);
    REQUIRE(result.is_configured);
    return exit_code_of(ids.front());
  }

  int exit_code_of(const std::string& id) const {
    const Built& built = result.programs.at(id);
    return built.is_ok ? os::run_process({{built.program.string()}, {}, {}, {}}).status : not_built;
  }

  TempFolder folder;
  Code code = Code::labs_on_labs;
  BuildResult result;
  std::size_t compiled = 0;  // how many objects the last run() compiled

 private:
  std::size_t objects() const { return files_under(folder / "build/plain/store/objects").size(); }

  Course course_;
};

}  // namespace

TEST_CASE("One test compiles its own file, and an edit compiles only what includes it") {
  LittleCourse course;
  CHECK(course.run({"1a.01"}) == 1);
  CHECK(course.compiled == 2);  // the test's file and the given source `ten`
  CHECK(course.run({"1a.01", "1a.02", "1a.03"}) == 13);
  CHECK(course.compiled == 2);  // one unit for the two other tests, and the given source `twice`
  course.folder.write(learners_file, value_header("2"));
  CHECK(course.run({"1a.01", "1a.02", "1a.03"}) == 16);
  CHECK(course.compiled == 2);
  CHECK(course.run({"1a.03"}) == 16);  // it reuses the program of the whole task
  CHECK(course.compiled == 0);
}

TEST_CASE("Tests that share no file of the learner's are compiled apart") {
  LittleCourse course;
  course.folder.write("labs/01-a/src/patina/other.hpp", "inline int other() { return 4; }\n");
  course.add_test("1a.04", "other", "other()");
  CHECK(course.run({"1a.01", "1a.04"}) == 5);
  CHECK(course.compiled == 3);  // the two tests' files and the given source `ten`
}

TEST_CASE("The grader builds again what a power cut has left empty in the store") {
  LittleCourse course;
  REQUIRE(course.run({"1a.01", "1a.02", "1a.03"}) == 13);
  for (const fs::path& file : files_under(course.folder / "build/plain/store"))
    fs::resize_file(file, 0);
  CHECK(course.run({"1a.01", "1a.02", "1a.03"}) == 13);
}

TEST_CASE("An object is made of the texts that are there, whatever their times say") {
  LittleCourse course;
  REQUIRE(course.run({"1a.02"}) == 2);
  course.folder.write(learners_file, value_header("4"));
  fs::last_write_time(course.folder / learners_file,
                      fs::file_time_type::clock::now() - std::chrono::hours(24));
  CHECK(course.run({"1a.02"}) == 8);

  INFO("a header whose name a macro makes");
  course.folder.write(learners_file, "#define MORE \"more.hpp\"\n#include MORE\n");
  for (const int number : {5, 6}) {
    course.folder.write("labs/01-a/src/patina/more.hpp", value_header(std::to_string(number)));
    CHECK(course.run({"1a.02"}) == 2 * number);
  }
}

TEST_CASE("A test that does not compile costs no other test, alone or joined") {
  LittleCourse course;
  course.add_test("1a.04", "value", "value(4)");
  course.give("never", "");
  course.add_test("1a.05", "never", "never()");
  CHECK(course.run({"1a.01", "1a.04", "1a.05"}) == 1);
  CHECK(has(course.result.programs.at("1a.04").output, "1a.04.cpp:2"));
  CHECK(has(course.result.programs.at("1a.05").output, "undefined reference"));

  course.folder.write(learners_file, "this is no C++\n");
  CHECK(course.run({"1a.03", "1a.01", "1a.02"}) == 10);
  CHECK(course.exit_code_of("1a.01") == not_built);
  CHECK(has(course.result.programs.at("1a.02").output, "value.hpp:1"));
}

TEST_CASE("An error in a header fails only the tests that would fail by themselves") {
  LittleCourse course;
  course.folder.write(learners_file, value_header("Needed::one"));
  course.folder.write("labs/01-a/include/patina/needed.hpp",
                      "struct Needed { enum { one = 1 }; };\n");
  // Only 1a.h01 includes needed.hpp. If it were public, that would be precompiled for all tests.
  course.add_test("1a.h01", "needed", "value()", "#include <patina/value.hpp>\n");
  course.add_test("1a.05", "value", "value()");
  CHECK(course.run({"1a.h01", "1a.01", "1a.05"}) == 1);
  for (const char* id : {"1a.01", "1a.05"})
    CHECK(has(course.result.programs.at(id).output, "value.hpp:2:"));
}

TEST_CASE("Sources that can't be joined are compiled one by one") {
  LittleCourse course;
  course.give("ten", "static int own = 10;\nint ten() { return own; }\n");
  course.give("five", "static int own = 5;\nint five() { return own; }\n");
  course.add_test("1a.04", "five", "five()");
  CHECK(course.run({"1a.03", "1a.04"}) == 15);
}

TEST_CASE("A test's names hide those of the learner, alone and joined") {
  LittleCourse course;
  course.folder.write("labs/01-a/include/kit.hpp",
                      "#pragma once\nnamespace testkit { inline int step(long) { return 20; } }\n");
  course.folder.write(learners_file, value_header("1") + R"(
namespace library { namespace numbers {} }
using namespace library;
inline int step(int) { return 0; }
)");
  course.add_test("1a.04", "value", "numbers + step(1)",
                  "#include <kit.hpp>\nusing namespace testkit;\nconst int numbers = 4;\n");
  CHECK(course.run({"1a.04"}) == 24);
  CHECK(course.run({"1a.04", "1a.01"}) == 25);
}

TEST_CASE("A learner's helper may have the name and the parameters of one of ours") {
  LittleCourse course;
  course.folder.write(learners_file, value_header("1") + R"(
namespace patina { struct Key { int size = 3; }; inline int size(Key) { return 0; } }
)");
  course.add_test("1a.04", "value", "size(patina::Key{})",
                  "static int size(patina::Key key) { return key.size; }\n");
  CHECK(course.run({"1a.04"}) == 3);
  course.give("twice", R"(#include <patina/value.hpp>
namespace patina {
namespace { int size(Key key) { return key.size; } }
int doubled() { return 2 * size(Key{}); }
}
int twice() { return patina::doubled(); }
)");
  CHECK(course.run({"1a.02", "1a.04"}) == 9);
}

TEST_CASE("A test that needs the global namespace gets it, and errors name no other") {
  LittleCourse course;
  course.add_test("1a.04", "value", "::four", "const int four = 4;\n");
  CHECK(course.run({"1a.04"}) == 4);
  course.add_test("1a.05", "value", "Local{}", "struct Local {};\n");
  CHECK(course.run({"1a.05"}) == not_built);
  CHECK(has(course.result.programs.at("1a.05").output, "1a.05.cpp:3"));
  CHECK_FALSE(has(course.result.programs.at("1a.05").output, "patina_unit"));
}

TEST_CASE("A learner's function that lacks inline is found in its own task") {
  LittleCourse course;
  course.folder.write(learners_file, "#pragma once\nint value() { return 1; }\n");
  for (const std::string id : {"1a.01", "1a.02"}) {  // 1a.02 gets the header through given code
    CHECK(course.run({id}) == not_built);
    CHECK(has(course.result.programs.at(id).output, "multiple definition of"));
  }
  CHECK(course.run({"1a.03", "1a.01", "1a.02"}) == 10);  // 1a.03 does not include the header
}

TEST_CASE("A learner's variable that lacks inline is found where only given code includes it") {
  LittleCourse course;
  course.folder.write(learners_file, value_header("1") + "int calls = 0;\n");
  CHECK(course.run({"1a.02"}) == not_built);
  CHECK(has(course.result.programs.at("1a.02").output, "multiple definition of"));
}

TEST_CASE("A learner's own source sees the same earlier tasks as the tests do") {
  LittleCourse course;
  course.code = Code::labs_on_auto;
  course.folder.write("build/plain/overlay/01-a/1a/patina/earlier.hpp",
                      "inline int earlier() { return 9; }\n");
  course.folder.write("labs/01-a/src/patina/earlier.hpp", "int earlier();\n");
  course.folder.write("labs/01-a/src/patina/earlier.cpp",  // fits only the learner's header
                      "#include <patina/earlier.hpp>\nint earlier() { return 5; }\n");
  course.folder.write(learners_file, "#pragma once\nint value();\n");
  course.folder.write("labs/01-a/src/patina/value.cpp",
                      "#include <patina/earlier.hpp>\nint value() { return earlier(); }\n");
  CHECK(course.run({"1a.01"}) == 9);
}

TEST_CASE("A variant's given code is compiled with the variant") {
  LittleCourse course;
  REQUIRE(course.run({"1a.02"}) == 2);
  course.folder.write("build/prove/m/src/patina/value.hpp", value_header("7"));
  CHECK(course.run({"1a.02"}, course.folder / "build/prove/m/src") == 14);
  CHECK(course.run({"1a.02"}) == 2);
}

TEST_CASE("Hidden tests get a program of their own, and leave no text in the build folder") {
  LittleCourse course;
  course.add_test("1a.h01", "value", "20 /* secret */");
  course.add_test("1a.h02", "value", "30");
  CHECK(course.run({"1a.h01", "1a.h02", "1a.01"}) == 50);
  CHECK(course.exit_code_of("1a.01") == 1);
  for (const fs::path& file : files_under(course.folder / "build/plain/store"))
    CHECK_FALSE(has(read_text(file), "/* secret */"));
}

TEST_CASE("An include in a learner's comment is not obeyed") {
  LittleCourse course;
  course.folder.write("labs/01-a/include/other.hpp", "#error included\n");
  course.folder.write(
      learners_file,
      "/*\n#include <other.hpp>\n#include <patina/../other.hpp>\n*/\n" + value_header("3"));
  CHECK(course.run({"1a.01"}) == 3);
}

}  // namespace grader::test_programs_test
