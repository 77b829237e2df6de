// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests that the grader copes with unusual machines: a pause does not count towards a time limit,
// and the compiler may have any name and be installed anywhere.
#include <grader/course/catalogue.hpp>
#include <grader/engine/build/compile_command.hpp>
#include <grader/engine/build/packages.hpp>
#include <grader/engine/os/os.hpp>
#include <grader/engine/os/toolchain.hpp>
#include <grader/engine/run/sanitizer_log.hpp>
#include <grader/tests/main/skip.hpp>
#include <grader/tests/support/temp_folder.hpp>

#include <sys/wait.h>
#include <unistd.h>

#include <catch2/catch.hpp>

#include <csignal>

using namespace grader;

TEST_CASE("A pause of the grader does not count against a test's limits") {
  const TempFolder folder;
  const pid_t supervisor = ::fork();
  if (supervisor == 0) {
    os::Job job;
    job.program = "/bin/sh";
    job.folder = folder.path();
    job.environment = {"PATH=/usr/bin:/bin", "GRADER=" + std::to_string(::getpid())};
    job.arguments = {"-c", "kill -STOP $GRADER; sleep 2; kill -CONT $GRADER; sleep 0.1"};
    job.limits.asleep_wall_ms = job.limits.wall_ms = 1500;
    const os::Ended ended = os::supervise(job);
    ::_exit(ended.cut == os::Cut::none && ended.exit_code == 0 ? 0 : 1);
  }
  int status = -1;
  ::waitpid(supervisor, &status, 0);
  CHECK(status == 0);
}

TEST_CASE("A tool is killed at its time limit, whatever it does with its output") {
  for (const char* script :
       {"exec sleep 600", "while echo; do sleep 0.02; done", "exec sleep 600 >&- 2>&-"}) {
    INFO(script);
    os::Command command;
    command.arguments = {"sh", "-c", script};
    command.wall_s_max = 1;
    CHECK(os::run_process(command).status == 128 + SIGKILL);
  }
}

TEST_CASE("A pause of the grader does not count towards a tool's time limit") {
  const pid_t grader = ::fork();
  if (grader == 0) {
    os::Command command;
    command.arguments = {"sh", "-c", "kill -STOP $PPID; sleep 3; kill -CONT $PPID; sleep 0.1"};
    command.wall_s_max = 2;
    ::_exit(os::run_process(command).status);
  }
  int status = -1;
  ::waitpid(grader, &status, 0);
  CHECK(status == 0);
}

TEST_CASE("A sandbox shows the toolchain, and not the home that it may be installed in") {
  using Paths = std::vector<std::filesystem::path>;
  const TempFolder home;
  const auto compiler = home.path() / "bin/g++";
  CHECK(os::compiler_folders("/usr/bin/g++").empty());
  CHECK(os::compiler_folders("").empty());
  CHECK(os::compiler_folders(compiler) == Paths{compiler});
  home.write("lib/gcc/specs", "");
  const Paths shown = os::compiler_folders(compiler);
  CHECK(std::count(shown.begin(), shown.end(), home.path() / "libexec") == 1);
  CHECK(std::count(shown.begin(), shown.end(), home.path()) == 0);
  home.write("conda-meta/history", "");
  CHECK(os::compiler_folders(compiler) == Paths{home.path()});
}

TEST_CASE("A script that starts a compiler leads to that compiler's installation") {
  const TempFolder folder;
  folder.write("g++", "#!/bin/sh\necho /opt/gcc/bin/../lib/gcc/x86_64-linux/16/libgcc.a\n");
  const auto script = folder.path() / "g++";
  std::filesystem::permissions(script, std::filesystem::perms::owner_all);
  CHECK(os::gcc_behind(script) == "/opt/gcc/bin/g++");
  CHECK(os::gcc_behind(folder.path() / "absent") == folder.path() / "absent");
}

TEST_CASE("A sandbox shows CMake with its modules, and nothing else of the folder share") {
  using Paths = std::vector<std::filesystem::path>;
  const TempFolder home;
  for (const char* file : {"bin/cmake", "share/cmake-4.4/Modules/a", "share/keys/secret"})
    home.write(file, "");
  const auto link = home.path() / "cmake";
  std::filesystem::create_symlink("bin/cmake", link);
  CHECK(os::cmake_folders(link) ==
        Paths{link, home.path() / "bin/cmake", home.path() / "share/cmake-4.4"});
  home.write("conda-meta/history", "");
  CHECK(os::cmake_folders(home.path() / "bin/cmake") == Paths{home.path()});
  CHECK(os::cmake_folders("").empty());
}

TEST_CASE("A compiler may have any name") {
  const TempFolder folder;
  for (const std::string name : {"/opt/bin/CC", "mpicxx", "/usr/lib/ccache/g++"}) {
    folder.write("build/plain/compile_commands.json",
                 "[\n{\n"
                 R"("directory": "/b", "file": "/a.cpp", "command": ")" +
                     name +
                     R"( -O1 -o CMakeFiles/a.dir/a.o -c /a.cpp")"
                     "\n}\n]");
    CHECK(compile_command(folder.path(), Sanitize::none, "a", "/a.cpp").arguments ==
          std::vector<std::string>{name, "-O1"});
  }
}

TEST_CASE("A missing header of Catch2 is the machine's fault") {
  load_catalogue(PATINA_ROOT);
  if (package_manager().empty()) return tests::skip("this system has no known package manager");
  for (const std::string header : {"catch2/catch.hpp", "catch2/catch_test_macros.hpp"})
    CHECK_FALSE(absent_need_in(PATINA_ROOT, "a.hpp:1:1: fatal error: " + header + ": No such file")
                    .empty());
}

TEST_CASE("A sanitizer that may not turn off ASLR is the machine's fault") {
  load_catalogue(PATINA_ROOT);
  CHECK(sanitizer_trouble("",
                          "FATAL: ThreadSanitizer: encountered an incompatible memory layout "
                          "but was unable to disable ASLR") == say("sanitizer.no-start"));
}
