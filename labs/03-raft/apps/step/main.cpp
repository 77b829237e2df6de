// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// step: runs the Raft nodes for the web page of the game Break Raft (docs/game.md).
//
// The grader serves the page (grader/workshop/step.cpp). For each click it starts this program
// again as `step --pipe`. In that mode the program reads a request from descriptor 0, and writes
// the cluster's state (a view) to the same descriptor.
#include <patina/base/hooks.hpp>
#include <testkit/attack/attack_file.hpp>
#include <testkit/attack/script_program.hpp>
#include <testkit/attack/script_text.hpp>
#include <testkit/attack/script_view.hpp>

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <sstream>
#include <stdexcept>

namespace {

using namespace testkit::attack;
using testkit::Lines;

constexpr const char* usage = R"(usage: ./grade play 03 step [WHAT] [-- --port NUMBER]
  (nothing), or 3j                 the game Break Raft
  3j.01 to 3j.08 [FILE]            a level, with its script from your attacks.txt or from FILE
  3a to 3i                         your own Raft, with the rules up to this task
  FILE|COMMANDS [TASK] [until=N]   the same, after a script or its first N commands)";

struct Opening {
  std::string level;
  Script script;
};

void answer(const std::string& view) {
  const std::string line = view + "\n";
  if (::write(STDIN_FILENO, line.data(), line.size()) < 0) std::_Exit(1);
}

void on_assertion(std::string_view sentence, const std::source_location& where) {
  const std::string file = std::filesystem::path(where.file_name()).filename().string();
  answer(view_of_failure("an assertion has failed in " + file + ":" + std::to_string(where.line()) +
                         ": " + std::string(sentence)));
  std::_Exit(1);
}

int serve_pipe() {
  patina::base::hooks.assertion = on_assertion;
  // Turn off buffering, because the process is killed after its answer and cannot flush then.
  std::setvbuf(stdout, nullptr, _IONBF, 0);
  try {
    for (std::string request; std::getline(std::cin, request);) answer(view_of(request));
  } catch (const std::exception& error) {
    answer(view_of_failure(error.what()));
  }
  return 0;
}

Opening open_attack(const std::string& root, const Lines& words) {
  const std::string& test = words[0];
  if (words.size() > 2 || test.size() != 5 || test < "3j.01" || test > "3j.08")
    throw std::invalid_argument(usage);
  const std::filesystem::path file =
      words.size() == 2 ? words[1] : root + "/labs/03-raft/src/attacks.txt";
  if (!std::filesystem::is_regular_file(file))
    throw std::invalid_argument(file.string() + ": there is no such file");
  std::ostringstream text;
  text << std::ifstream(file).rdbuf();
  const Script script = read_script(text.str(), test.back() - '0');
  if (!script.error.empty())
    throw std::invalid_argument(file.filename().string() + ":" + std::to_string(script.line) +
                                ": " + script.error);
  return {test.substr(4), script};
}

Opening open_script(Lines words) {
  std::size_t until = std::string::npos;
  if (words.back().starts_with("until=")) {
    until = std::strtoull(words.back().substr(6).c_str(), nullptr, 10);
    words.pop_back();
  }
  if (words.empty() || words.size() > 2 || until == 0) throw std::invalid_argument(usage);
  // If the only argument is a task, such as "3b", insert an empty script before it.
  if (words.size() == 1 && words[0].size() == 2) words.emplace(words.begin());
  const GivenScript given = take_script(words[0], words.size() == 2 ? words[1] : "");
  Lines commands = commands_in(given.transcript);
  commands.resize(std::min(until, commands.size()));
  const Script script = check_script(commands, given.task);
  if (!script.error.empty()) throw std::invalid_argument(script.error);
  return {given.task, script};
}

Opening opening_of(const std::string& root, const Lines& words) {
  if (words.empty() || words == Lines{"3j"}) return {"0", {}};
  if (words[0].starts_with("3j.")) return open_attack(root, words);
  return open_script(words);
}

void become_server(const Lines& words) {
  const char* const given_root = std::getenv("PATINA_ROOT");
  const std::string root = given_root != nullptr ? given_root : ".";
  const auto options = std::ranges::find_if(words, [](auto& word) { return word[0] == '-'; });
  const Opening opening = opening_of(root, Lines(words.begin(), options));
  Lines command = {"/bin/sh", root + "/grade", "room", "--step", "--level", opening.level};
  command.insert(command.end(),
                 {"--program", std::filesystem::read_symlink("/proc/self/exe").string()});
  std::string script;
  for (const ScriptCommand& each : opening.script.commands) script += each.text + ";";
  if (!script.empty()) command.push_back("--script=" + script);
  command.insert(command.end(), options, words.end());
  std::vector<char*> pointers;
  for (std::string& word : command) pointers.push_back(word.data());
  pointers.push_back(nullptr);
  ::execv(pointers[0], pointers.data());
}

}  // namespace

int main(int count, char** arguments) {
  const Lines words(arguments + 1, arguments + count);
  if (words == Lines{"--pipe"}) return serve_pipe();
  if (words == Lines{"--help"}) {
    std::cout << usage << "\n";
    return 0;
  }
  try {
    become_server(words);
  } catch (const std::invalid_argument& mistake) {
    std::cerr << mistake.what() << "\n";
    return 2;
  }
  std::cerr << "/bin/sh does not start\n";
  return 70;
}
