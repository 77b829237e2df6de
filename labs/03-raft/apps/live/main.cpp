// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// live: runs five Raft nodes in the simulator, and shows them on a web page. The nodes run the code
// of the selected source tree (labs/ or solutions/).
//
//   ./grade play 03 live [TASK]      enables the Raft features of the tasks up to TASK. Without
//                                    TASK, it enables those of all implemented tasks
//   ./grade play 03 live -- --help   the other options
//
// The grader serves the page (grader/workshop/live.cpp), and starts this program again as `live
// --pipe SEED TASK`. In that mode the program reads actions from descriptor 0, and answers each by
// writing the cluster's state (a view) to the same descriptor.
#include "stage.hpp"

#include <patina/base/hooks.hpp>

#include <sys/wait.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <string>
#include <vector>

namespace {

live::Stage* shown = nullptr;

bool answer_with_view() {
  const std::string line = shown->view() + "\n";
  return ::write(STDIN_FILENO, line.data(), line.size()) >= 0;
}

// The process ends after a failed assertion, so this hook has to send the final view itself.
void on_assertion(std::string_view sentence, const std::source_location& where) {
  shown->note_broken("", "an assertion has failed in " +
                             std::filesystem::path(where.file_name()).filename().string() + ":" +
                             std::to_string(where.line()) + ": " + std::string(sentence));
  answer_with_view();
  std::_Exit(1);
}

// Returns the last task whose trial run hits no stub. Each trial runs in a child process, because a
// wrong implementation may crash. A task that crashes still counts as implemented.
char last_task_that_runs() {
  constexpr int met_stub = 3;
  char last = 'a';
  for (char task = 'b'; task <= 'e'; ++task) {
    const pid_t trial = ::fork();
    if (trial == 0) {
      ::alarm(1);
      std::_Exit(live::meets_stub(task) ? met_stub : 0);
    }
    int status = 0;
    ::waitpid(trial, &status, 0);
    if (WIFEXITED(status) && WEXITSTATUS(status) == met_stub) break;
    last = task;
    if (!WIFEXITED(status)) break;
  }
  return last;
}

int serve_pipe(std::uint64_t seed, const std::string& task) {
  live::Stage stage(seed, task.empty() ? last_task_that_runs() : task.back());
  shown = &stage;
  patina::base::hooks.assertion = on_assertion;
  for (std::string action; std::getline(std::cin, action);) {
    stage.act(action);
    if (!answer_with_view()) return 1;
  }
  return 0;
}

}  // namespace

int main(int count, char** arguments) {
  if (count == 4 && arguments[1] == std::string("--pipe"))
    return serve_pipe(std::strtoull(arguments[2], nullptr, 10), arguments[3]);
  const char* const root = std::getenv("PATINA_ROOT");
  std::vector<std::string> command = {
      "/bin/sh",   std::string(root != nullptr ? root : ".") + "/grade",    "room", "--live",
      "--program", std::filesystem::read_symlink("/proc/self/exe").string()};
  command.insert(command.end(), arguments + 1, arguments + count);
  std::vector<char*> words;
  for (std::string& word : command) words.push_back(word.data());
  words.push_back(nullptr);
  ::execv(words[0], words.data());
  std::cerr << "/bin/sh does not start\n";
  return 70;
}
