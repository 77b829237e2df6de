// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reads one script of task 3j from the text of attacks.txt, and checks each of its commands.
//
// A script may use only the commands of testkit/raft/script.hpp that a network, a client or a power
// failure could cause. The other commands could make even a correct Raft look broken.
// Thread rule: pure.
#pragma once

#include <string>
#include <vector>

namespace testkit::attack {

inline constexpr std::size_t commands_max = 60;
inline constexpr std::size_t free_commands_max = 200;

struct ScriptCommand {
  std::string text;
  int line = 0;
};

struct Script {
  std::vector<ScriptCommand> commands;
  bool is_stub = false;
  std::string error;  // why the script cannot be played; empty if it can
  // The line of the error or the stub. If there is neither, the line of the script's name.
  int line = 1;

  std::size_t length() const;  // the number of commands other than `nodes` and `start`
};

Script read_script(const std::string& file_text, int raft);

// Builds a Script from a list of commands, and checks each command. An attack (task 3j) may use
// only some of the commands. If `task` is one of 3a to 3i, the list may use any command that the
// Raft of that task supports.
Script check_script(const std::vector<std::string>& commands, const std::string& task);

}  // namespace testkit::attack
