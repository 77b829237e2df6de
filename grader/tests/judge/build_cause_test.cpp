// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests of the reports on a beginner's build errors. The real compiler and linker build a small
// course with one mistake.
#include <grader/course/starters/edited_file.hpp>
#include <grader/course/starters/starter_files.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/judge/blame.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/tests/support/course_fixture.hpp>

#include <catch2/catch.hpp>

using namespace grader;

namespace {

const std::string slipped_file = "labs/01-ownership/src/box.hpp";
const std::string slipped_starter = R"(#pragma once
#include "../include/given.hpp"
namespace patina {
struct Box {
  int get() const {
    not_implemented("1a", "get it");
  }
  void drop() noexcept {}
  int count() {
    not_implemented("1a", "count");
    return 0;
  }
};
}  // end
)";

// A course whose learner has replaced the text `right` in the starter by `wrong`.
struct SlippedCourse : CourseFixture {
  SlippedCourse(const std::string& right, const std::string& wrong) {
    folder.write("solutions/01-ownership/src/box.hpp", slipped_starter);
    std::string text = slipped_starter;
    folder.write(slipped_file, text.replace(text.find(right), right.size(), wrong));
  }

  TestResult build(const std::string& end_of_test = "") const {
    const std::string test = "labs/01-ownership/tests/1a/box.cpp";
    folder.write("labs/01-ownership/include/given.hpp", R"(#pragma once
#define GIVEN_SIZE(x) (x).size()
[[noreturn]] inline void not_implemented(const char*, const char*) { throw 1; }
)");
    folder.write("second.cpp", "#include \"" + slipped_file + "\"\n");
    folder.write("main.cpp", "int main() {}\n");
    folder.write(test, R"(#include "../../src/box.hpp"
struct Probe { int limit = 0; };
int test(patina::Box& box, const patina::Box& same) {
  static_assert(noexcept(box.drop()));
  return same.get() + box.count();
}
)" + end_of_test);
    os::Command command;
    command.arguments = {"g++", "-std=c++20", "-g", "-o", folder / "program"};
    for (const std::string source : {test.c_str(), "second.cpp", "main.cpp"})
      command.arguments.push_back(folder / source);
    const os::Completed built = os::run_process(command);
    REQUIRE(built.status != 0);
    const Course course = load();
    TestResult result;
    Program program;
    program.tests = {course.test("1a.01")};
    program.results = {&result};
    program.built.output = built.output;
    blame_build(course, Tree::labs, program);
    return result;
  }
};

}  // namespace

TEST_CASE("An error of the compiler or the linker names the line of the learner's slip") {
  const struct {
    std::string right, wrong;
    unsigned line;
    std::string told;
  } slips[] = {
      {"// end", "\nint main() {}", 15, "Delete your main"},
      {"struct", "#include <cstdlib>\nstruct", 4, "Move your #include"},
      {"return 0;", "#include <cstdio>", 11, "Move your #include"},
      {"struct", "#include <stddef.h>\nint x = typo;\nstruct", 5, "typo"},
      {"noexcept {}", "noexcept {", 8, "never closed"},
      {"noexcept {}", "noexcept {}}", 8, "expected"},
      {"// end", "\nint unfinished", 15, "last line"},
      {"// end", "\n/* open", 15, "unterminated"},
      {"struct", "int helper();\nint helper() { return 1; }\nstruct", 5, "`inline`"},
      {"struct", "int calls = 0;\nstruct", 4, "`inline`"},
      {"int count() {", "int count();\nint other() {", 9, "Give the function a body"},
      {"int count() {", "static int all;\nint count() { return all;", 9, "static data member"},
      {"// end", "\nstruct Probe {};", 15, "redefinition"},
      {"// end", "\n#define limit", 15, "macro limit"},
      {"// end", "\n#define limit 3", 15, "expected"},
      {"return 0;", "return GIVEN_SIZE(1);", 11, "size"},
      {"void drop", "private: void drop", 8, "private"},
      {"get() const", "get()", 5, "const"},
      {"void drop", "void dorp", 8, "no longer has: void drop()"},
      {" noexcept", "", 8, "no longer has: void drop() noexcept"},
      {"namespace patina", "namespace mine", 3, "no longer has: namespace patina"},
  };
  for (const auto& slip : slips) {
    const TestResult result = SlippedCourse(slip.right, slip.wrong).build();
    INFO(slip.wrong << "\n" << result.message << "\n" << result.failure->detail);
    CHECK(result.failure->file == slipped_file);
    CHECK(result.failure->line == slip.line);
    CHECK(has(result.message, slip.told));
  }
}

TEST_CASE("A deleted line of the starter is named if it can cause the error, and only then") {
  const std::string given = R"(#pragma once
#include <string>
namespace patina {
inline int helper() { return 1; }
}
namespace patina::inner {
struct Base {
  virtual ~Base() = default;
  int weak = 1;
};
struct Block : Base {
  ~Block() override = default;
};
class Secret {
  friend struct Reader;
  int value = helper();
 public:
  static int make() { return Block().weak; }
};
struct Reader {
  int read(Secret secret) { return secret.value; }
};
}
)";
  const auto message_for = [&](const std::string& right, const std::string& wrong) {
    const SlippedCourse slipped("// end", "");
    slipped.folder.write("solutions/01-ownership/src/box.hpp", slipped_starter + given);
    std::string text = given;
    slipped.folder.write(slipped_file,
                         slipped_starter + text.replace(text.find(right), right.size(), wrong));
    return slipped.build("int made = patina::inner::Secret::make();\n").message;
  };
  for (const std::string line : {"virtual ~Base() = default;", "int weak = 1;",
                                 "public:", "friend struct Reader;", "namespace patina::inner {"})
    CHECK_THAT(message_for(line, ""), Catch::EndsWith("no longer has: " + line));
  const std::string typo = message_for("#include <string>", "int typo = hepler();");
  CHECK_THAT(typo, Catch::Contains("spelling") && !Catch::Contains("no longer has"));
}

TEST_CASE("A built-in type that an error quotes is not taken for a learner's declaration") {
  const TestResult result = SlippedCourse("// end", "").build("void f() { if (void()) {} }\n");
  INFO(result.message);
  CHECK(has(result.message, "could not convert"));
  CHECK_FALSE(has(result.message, "declaration of void"));
}

TEST_CASE("An error in a coroutine names the word that is missing") {
  const std::string coroutines = R"(#include <coroutine>
struct Reply { int size; };
template <class T> struct Task {
  struct promise_type {
    Task get_return_object();
    std::suspend_always initial_suspend();
    std::suspend_always final_suspend() noexcept;
    void return_value(T);
    void unhandled_exception();
  };
  bool await_ready();
  void await_suspend(std::coroutine_handle<>);
  T await_resume();
};
Task<Reply> ask();
)";
  const auto advice_on = [&](const std::string& function) {
    const std::string text = coroutines + function + "\nnamespace patina";
    const std::string message = SlippedCourse("namespace patina", text).build().message;
    return message.substr(std::min(message.find("What to do"), message.size()));
  };
  CHECK(
      has(advice_on("Task<Reply> f() {\nReply r = co_await ask();\nreturn r; }"), "co_return in"));
  CHECK(has(advice_on("Task<int> f() {\nco_return ask().size; }"), "co_await before"));
  CHECK(has(advice_on("Task<int> f() {\nReply r = ask();\nco_return 1; }"), "co_await before"));
  CHECK(has(advice_on("int f() {\nco_await ask();\nco_return 1; }"), "return a Task"));
  CHECK(has(advice_on("Task<int> f() {\nco_return (co_await ask()).length; }"), "spelling"));
}

TEST_CASE("Code beside a stub is the learner's unless the starter has it too") {
  const auto is_noticed = [](const std::string& right, const std::string& wrong, unsigned line) {
    const SlippedCourse slipped(right, wrong);
    const Course course = slipped.load();
    return has_code_beside_stub(course, read_edited(course, slipped_file), line);
  };
  CHECK(is_noticed("it\");", "it\");\nreturn 1;", 6));
  CHECK(is_noticed("const {", "const { work();", 6));
  CHECK(is_noticed("return 0;", "return 1;", 10));
  CHECK_FALSE(is_noticed("const {", "const {  // later", 6));
  CHECK_FALSE(is_noticed("return 0;", "return\n0;", 10));
}

TEST_CASE("A right solution is not blamed for a line that it has replaced") {
  const Course course = load_course(PATINA_ROOT);
  for (const Lab& lab : course.labs) {
    for (const Starter& starter : derive_starters(course.root, lab)) {
      // These starters have whole functions that are wrong on purpose.
      if (starter.path.ends_with("/token.hpp") || has(starter.path, "/oncall/")) continue;
      const EditedFile solved{starter.path, read_edited(course, starter.solution).tokens};
      std::string lost;
      for (const LostLine& line : lost_lines(course, solved)) lost += line.text + "\n";
      INFO(starter.path);
      INFO(lost);
      CHECK(lost.empty());
    }
  }
}
