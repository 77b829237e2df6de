// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/gradebook/outbox.hpp>

#include <grader/course/catalogue.hpp>

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <fstream>
#include <sstream>
#include <string>

namespace grader {

std::filesystem::path outbox_file(const std::filesystem::path& root) {
  return root / ".grader" / "guest" / "outbox";
}

std::filesystem::path refused_file(const std::filesystem::path& root) {
  return outbox_file(root).parent_path() / "refused";
}

std::string post_run(const std::filesystem::path& root, const RunResult& run,
                     const std::function<VerdictsById()>& known) {
  std::map<std::string, std::string> path;  // each test's verdict in the outbox
  std::ifstream earlier(outbox_file(root));
  for (std::string line; std::getline(earlier, line);) {
    std::string id;
    std::istringstream words(line);
    if (words >> id) words >> path[id];
  }
  if (path.empty()) return "";
  std::string lines;
  for (const auto& [id, verdict] : known())
    if (path.contains(id) && path.at(id) != to_string(verdict))
      lines += id + " " + std::string(to_string(verdict)) + "\n";
  for (const LabResult& lab : run.labs)
    for (const TaskResult& task : lab.tasks)
      for (const TestResult& test : task.tests)
        if (path.contains(test.id))
          lines += test.id + " " + std::string(to_string(test.verdict)) + " " +
                   (test.broken_rule.empty() ? test.rule : test.broken_rule) + "\n";
  if (lines.empty()) return "";
  std::ofstream(outbox_file(root), std::ios::app) << lines;
  const bool was_refused = std::ifstream(refused_file(root)).is_open();
  start_delivery(root);
  return was_refused ? say("workshop.unknown-token") : "";
}

// The background process keeps none of our file descriptors. Otherwise a program that reads our
// output through a pipe would have to wait until the delivery ends.
void start_delivery(const std::filesystem::path& root) {
  const std::string program = (root / "build/grader/bin/workshop").string();
  const pid_t child = ::fork();
  if (child == 0) {
    if (::setsid() < 0 || ::fork() != 0 || ::chdir(root.c_str()) != 0) ::_exit(0);
    const int nowhere = ::open("/dev/null", O_RDWR);
    for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) ::dup2(nowhere, stream);
    ::closefrom(STDERR_FILENO + 1);
    ::execl(program.c_str(), program.c_str(), "deliver", nullptr);
    ::_exit(0);
  }
  if (child > 0) ::waitpid(child, nullptr, 0);
}

}  // namespace grader
