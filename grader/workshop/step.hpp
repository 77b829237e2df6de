// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Serves a game's page at home: the game's folder, with the files of shell/ on top (shell.js).
// The server keeps no state. Each POST /view starts the program again, sends it the request as one
// line, and returns its answer, so code that crashes or hangs costs only that click.
// Thread rule: the main thread.
#pragma once

#include <grader/workshop/commands.hpp>

#include <vector>

namespace grader::workshop {

struct StepOptions {
  std::string game = "grader/workshop/game";  // its folder, from the course's root
  std::string program;                        // such as labs/03-raft/apps/step
  std::vector<std::string> arguments = {"--pipe"};
  std::string level = "0";  // where the page opens, after `script`
  std::string script;
  int port = live_port;
};

int serve_steps(const std::filesystem::path& root, const StepOptions& options);

}  // namespace grader::workshop
