// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How a demo, a bench and chaos start their nodes.
#include "processes.hpp"

#include <testkit/catch.hpp>

#include <array>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <thread>

#include <sys/stat.h>
#include <unistd.h>

namespace fs = std::filesystem;

// Otherwise a connection that the program closes stays open in a node, and its other side never
// hears of the end.
TEST_CASE("A node that is started holds no file of the program that starts it") {
  std::string folder = (fs::temp_directory_path() / "patina-processes-XXXXXX").string();
  REQUIRE(::mkdtemp(folder.data()) != nullptr);
  const std::string program = folder + "/node.sh";
  std::ofstream(program) << "#!/bin/sh\nls -l /proc/$$/fd\n";
  REQUIRE(::chmod(program.c_str(), 0700) == 0);
  std::array<int, 2> pipe{};
  REQUIRE(::pipe(pipe.data()) == 0);
  std::string files;
  {
    patina::app::Processes nodes(folder, 1, program);
    REQUIRE(nodes.start(1));
    while (nodes.is_up(1)) std::this_thread::yield();
    std::ifstream log(nodes.log_of(1));
    files.assign(std::istreambuf_iterator<char>(log), {});
  }
  for (const int end : pipe) ::close(end);
  fs::remove_all(folder);
  INFO(files);
  CHECK(files.find("/dev/null") != std::string::npos);
  CHECK(files.find("pipe:") == std::string::npos);
}
