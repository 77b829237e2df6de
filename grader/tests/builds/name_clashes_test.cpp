// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reading the clashing names from a compiler's output, and compiling a test in spite of them.
#include <grader/course/text.hpp>
#include <grader/engine/build/compile_unit.hpp>
#include <grader/engine/build/name_clashes.hpp>
#include <grader/tests/support/temp_folder.hpp>

#include <catch2/catch.hpp>

namespace grader::name_clashes_test {

TEST_CASE("An ambiguous name is found in the words of either compiler, also inside a template") {
  const std::string output =
      "x.cpp:1:1: error: call of overloaded 'plain(int)' is ambiguous\n"
      "x.cpp:2:1: error: call of overloaded 'generic(int)' is ambiguous [-Wtemplate-body]\n"
      "x.cpp:3:1: error: reference to 'value' is ambiguous [-Wtemplate-body]\n"
      "x.cpp:4:1: error: call to 'clang' is ambiguous\n"
      "x.cpp:5:1: error: 'other' was not declared in this scope [-Wtemplate-body]\n";
  const Clashes clashes = with_clashes_of(output);
  CHECK(clashes.calls == std::set<std::string>{"plain", "generic", "clang"});
  CHECK(clashes.references == std::set<std::string>{"value"});
}

TEST_CASE("A test finds the contract's names, whatever a learner's header makes global") {
  const TempFolder folder;
  write_text(folder.path() / "learner.hpp", R"(
#define TEST_CASE(title) void test()
namespace library { enum class choose { earliest }; }
using namespace library;
struct Row {};
namespace patina { constexpr int choose(int first) { return first; } }
namespace patina::mvcc { struct Row { static constexpr int columns = 2; }; }
)");
  SourceFile test;
  test.path = (folder.path() / "test.cpp").string();
  test.text = R"(#include "learner.hpp"
using namespace patina;  // for choose
using namespace patina::mvcc;
TEST_CASE("It compiles") {
  static_assert(choose(7) == 7);
  static_assert(Row::columns == 2);
  static_assert(__LINE__ == 7);
}
)";
  write_text(test.path, test.text);
  Unit unit;
  unit.files = {&test};
  const auto compiler = [](const std::vector<std::string>& sources) {
    os::Command command;
    command.arguments = {"c++", "-std=c++20", "-fsyntax-only"};
    command.arguments.insert(command.arguments.end(), sources.begin(), sources.end());
    return os::run_process(command);
  };
  const os::Completed done = compile_unit(unit, (folder.path() / "copy.cpp").string(), compiler);
  INFO(done.output);
  CHECK(done.status == 0);
}

}  // namespace grader::name_clashes_test
