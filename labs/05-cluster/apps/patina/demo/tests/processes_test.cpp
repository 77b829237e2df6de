// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How a demo, a bench and chaos start their nodes.
#include "processes.hpp"

#include <testkit/catch.hpp>

#include <array>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <set>
#include <string>
#include <thread>

#include <sys/stat.h>
#include <sys/wait.h>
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

namespace {

// A folder with a shell script that stands in for `patina`.
struct ScriptedNode {
  explicit ScriptedNode(const std::string& script) {
    REQUIRE(::mkdtemp(folder.data()) != nullptr);
    program = folder + "/node.sh";
    std::ofstream(program) << "#!/bin/sh\n" << script << "\n";
    REQUIRE(::chmod(program.c_str(), 0700) == 0);
  }
  ~ScriptedNode() { fs::remove_all(folder); }

  std::string folder = (fs::temp_directory_path() / "patina-processes-XXXXXX").string();
  std::string program;
};

std::string output_of_run(patina::app::Processes& nodes, int node) {
  REQUIRE(nodes.start(node));
  while (nodes.is_up(node)) std::this_thread::yield();
  std::ifstream log(nodes.log_of(node));
  return {std::istreambuf_iterator<char>(log), {}};
}

}  // namespace

TEST_CASE("A node that is added names its peers and itself, and the others' flags stay") {
  const ScriptedNode script("echo \"$*\" \"[$PATINA_TEST_VARIABLE]\"");
  patina::app::Processes nodes(script.folder, 2, script.program);
  REQUIRE(nodes.add_node({2}) == 3);
  nodes.set_variable(3, "PATINA_TEST_VARIABLE", "set");
  const auto peer = [&](int node) {
    return " " + std::to_string(node) + "=127.0.0.1:" + std::to_string(nodes.port(node));
  };
  CHECK(output_of_run(nodes, 3).ends_with("--peers" + peer(2) + peer(3) + " [set]\n"));
  CHECK(output_of_run(nodes, 1).ends_with("--peers" + peer(1) + peer(2) + " []\n"));
}

// A node does not listen before it has started, or after it was killed. Its ports then look free.
TEST_CASE("Two clusters get different ports, even while none of their nodes listens") {
  const ScriptedNode script("true");
  patina::app::Processes first(script.folder, 3, script.program);
  patina::app::Processes second(script.folder, 3, script.program);
  std::set<int> ports;
  for (patina::app::Processes* nodes : {&first, &second}) {
    REQUIRE(nodes->add_node({1}) == 4);
    for (int node = 1; node <= nodes->count(); ++node)
      ports.insert({nodes->port(node), nodes->redis_port(node), nodes->http_port(node)});
  }
  CHECK(ports.size() == 2 * 4 * 3);
  CHECK_FALSE(ports.contains(0));
}

TEST_CASE("A node's death by a signal is told once") {
  const ScriptedNode script("kill -USR1 $$");
  patina::app::Processes nodes(script.folder, 1, script.program);
  output_of_run(nodes, 1);
  const int status = nodes.take_status(1).value_or(0);
  CHECK(WIFSIGNALED(status));
  CHECK(WTERMSIG(status) == SIGUSR1);
  CHECK_FALSE(nodes.take_status(1));
}

TEST_CASE("A node that is killed or stopped on purpose leaves no status") {
  const ScriptedNode script("exec sleep 60");
  patina::app::Processes nodes(script.folder, 2, script.program);
  for (const int node : {1, 2}) REQUIRE(nodes.start(node));
  nodes.kill(1);
  nodes.stop(2);
  CHECK_FALSE(nodes.take_status(1));
  CHECK_FALSE(nodes.take_status(2));
}

TEST_CASE("A node that has crashed is reported with its signal") {
  const ScriptedNode script("ulimit -c 0; echo node 1 is up; kill -SEGV $$");
  patina::app::Processes nodes(script.folder, 1, script.program);
  output_of_run(nodes, 1);
  CHECK(nodes.last_sign_of_life(1).starts_with("killed by signal 11 "));
}
