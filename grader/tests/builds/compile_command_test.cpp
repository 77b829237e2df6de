// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/build/compile_command.hpp>
#include <grader/tests/support/temp_folder.hpp>

#include <catch2/catch.hpp>

using namespace grader;
using Words = std::vector<std::string>;

TEST_CASE("A command line is split as a shell splits it") {
  CHECK(split_command("c++  -O2 a.cpp") == Words{"c++", "-O2", "a.cpp"});
  CHECK(split_command(R"(-I"/my course/src" -DV=\"1\" '/a (1)/b' c\ d)") ==
        Words{"-I/my course/src", "-DV=\"1\"", "/a (1)/b", "c d"});
  CHECK(split_command(R"("a \"b\" \$c \d" '')") == Words{R"(a "b" $c \d)", ""});
  CHECK(split_command("").empty());
}

TEST_CASE("A unit's command is found in a folder whose name holds blanks and plus signs") {
  const TempFolder folder;
  const std::string source = "/c++ (1)/box.cpp";
  folder.write("build/plain/compile_commands.json",
               "[\n{\n" R"("directory": "/b", "file": ")" + source +
                   R"(", "command": "/usr/bin/cmake -E env CCACHE_BASEDIR=\"/c++ (1)\" ccache )"
                   R"(/usr/bin/c++ -I\"/c++ (1)/src\" -o CMakeFiles/box.dir/box.cpp.o -c \")" +
                   source + R"(\"")" "\n}\n]");
  const CompileCommand found = compile_command(folder.path(), Sanitize::none, "box", source);
  CHECK(found.arguments == Words{"/usr/bin/c++", "-I/c++ (1)/src"});
  CHECK(found.folder == "/b");
  CHECK(compile_command(folder.path(), Sanitize::none, "other", source).arguments.empty());
}
