// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A program is made of the files that are there, whatever their times say. A little project stands
// for the course: its program leaves with the number that a learner's header holds.
#include <grader/course/catalogue.hpp>
#include <grader/engine/build/build.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/tests/support/temp_folder.hpp>

#include <catch2/catch.hpp>

#include <chrono>

using namespace grader;
namespace fs = std::filesystem;

namespace {

const std::string header = "labs/01/src/value.hpp";
const std::string contract = "labs/01/include/given/offset.hpp";
const std::string test = "labs/01/tests/main.cpp";

std::string value(int number) {
  return "inline int value() { return " + std::to_string(number) + "; }\n";
}

class Project {
 public:
  Project() {
    load_catalogue(PATINA_ROOT);
    folder.write("CMakeLists.txt",
                 "cmake_minimum_required(VERSION 4.4)\n"
                 "project(little LANGUAGES CXX)\n"
                 "set(CMAKE_EXPORT_COMPILE_COMMANDS ON)\n"
                 "add_executable(program labs/01/tests/main.cpp)\n"
                 "target_include_directories(program PRIVATE labs/01/src labs/01/include)\n"
                 "target_compile_definitions(program PRIVATE MORE=0)\n"
                 "set_target_properties(program PROPERTIES RUNTIME_OUTPUT_DIRECTORY bin)\n");
    folder.write(header, value(1));
    folder.write(contract, "inline int offset() { return 0; }\n");
    folder.write(test,
                 "#include <given/offset.hpp>\n#include <value.hpp>\n"
                 "int main() { return value() + offset() + MORE; }\n");
  }

  // What the program leaves with; -1 if it could not be built.
  int build_and_run() const {
    const BuildResult result = build_in(folder.path(), "plain", {"program"}, 1, [](auto&&...) {});
    if (!result.is_configured || !result.programs.at("program").is_ok) return -1;
    return os::run_process({{program().string()}, {}, {}, {}}).status;
  }

  // As `mv`, `cp -p` and `unzip` do: another text, and a time before the last build.
  void put_older(const std::string& file, const std::string& text) const {
    folder.write(file, text);
    fs::last_write_time(folder / file, fs::file_time_type::clock::now() - std::chrono::hours(24));
  }

  fs::path program() const { return folder / "build/plain/bin/program"; }

  TempFolder folder;
};

}  // namespace

TEST_CASE("A file that is put in place with an older time is built, whoever it belongs to") {
  const Project project;
  REQUIRE(project.build_and_run() == 1);
  project.put_older(header, value(2));
  CHECK(project.build_and_run() == 2);
  project.put_older(header, "this does not compile\n");
  CHECK(project.build_and_run() == -1);
  project.put_older(header, value(1));
  CHECK(project.build_and_run() == 1);
  project.put_older(contract, "inline int offset() { return 10; }\n");
  CHECK(project.build_and_run() == 11);
  project.put_older(test, "#include <value.hpp>\nint main() { return value() + 20; }\n");
  CHECK(project.build_and_run() == 21);
}

TEST_CASE("Files that say how programs are built are read again, whatever their time") {
  const Project project;
  REQUIRE(project.build_and_run() == 1);
  std::string text = project.folder.read("CMakeLists.txt");
  project.put_older("CMakeLists.txt", text.replace(text.find("MORE=0"), 6, "MORE=5"));
  CHECK(project.build_and_run() == 6);
}

TEST_CASE("Files whose text has not changed are not built again") {
  const Project project;
  REQUIRE(project.build_and_run() == 1);
  const auto built = fs::last_write_time(project.program());
  project.put_older(header, value(1));  // another file with the same text
  fs::permissions(project.folder / test, fs::perms::owner_all);
  CHECK(project.build_and_run() == 1);
  CHECK(fs::last_write_time(project.program()) == built);
}

TEST_CASE("A file that was away comes back, and one that hides another is seen") {
  const Project project;
  REQUIRE(project.build_and_run() == 1);
  fs::rename(project.folder / header, project.folder / "aside");
  CHECK(project.build_and_run() == -1);
  fs::rename(project.folder / "aside", project.folder / header);
  CHECK(project.build_and_run() == 1);
  project.put_older("labs/01/src/given/offset.hpp", "inline int offset() { return 30; }\n");
  CHECK(project.build_and_run() == 31);
}

TEST_CASE("A new file of an overlay hides another for a learner's programs alone") {
  const Project project;
  const std::string learners = "app_labs_on_auto";
  project.folder.write("CMakeLists.txt", project.folder.read("CMakeLists.txt") + R"(
add_executable(app_labs_on_auto labs/01/tests/main.cpp)
target_include_directories(app_labs_on_auto PRIVATE ${CMAKE_BINARY_DIR}/overlay/01/app
                           labs/01/src labs/01/include)
target_compile_definitions(app_labs_on_auto PRIVATE MORE=0)
)");
  const auto run_learners = [&] {
    build_in(project.folder.path(), "plain", {learners, "program"}, 1, [](auto&&...) {});
    return os::run_process({{(project.folder / "build/plain" / learners).string()}, {}, {}, {}});
  };
  REQUIRE(run_learners().status == 1);
  const auto built = fs::last_write_time(project.program());
  project.put_older("build/plain/overlay/01/app/value.hpp", value(2));
  CHECK(run_learners().status == 2);
  CHECK(fs::last_write_time(project.program()) == built);
}

TEST_CASE("A file that is saved while it compiles is built the next time") {
  const Project project;
  // This launcher saves the file once the compiler has read it, and before the object is done.
  project.folder.write("launcher",
                       "#!/bin/sh\n\"$@\" || exit\ncd \"$(dirname \"$0\")\"\n"
                       "[ ! -f saved ] || { cat saved >labs/01/src/value.hpp; rm saved; }\n"
                       "sleep 0.05; find build -name '*.o' -exec touch {} +\n");
  fs::permissions(project.folder / "launcher", fs::perms::owner_all);
  const std::string text = project.folder.read("CMakeLists.txt");
  project.folder.write("CMakeLists.txt",
                       text +
                           "set_target_properties(program PROPERTIES CXX_COMPILER_LAUNCHER "
                           "${CMAKE_SOURCE_DIR}/launcher)\n");
  project.folder.write("saved", value(2));
  project.build_and_run();
  CHECK(project.build_and_run() == 2);
}

TEST_CASE("A build folder of which nobody knows what it was built from begins anew") {
  const Project project;
  REQUIRE(project.build_and_run() == 1);
  fs::remove(project.folder / "build/plain/inputs");  // as released versions left it
  project.put_older(header, value(2));
  CHECK(project.build_and_run() == 2);
}
