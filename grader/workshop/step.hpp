// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Serves a game's page at home.
//
// Interface:
//   files_of_game(root, folder)        its files, with those of shell/ on top (shell.js)
//   serve_game(files, opening, view)   `view` answers the request of each POST /view
//   failure_json(text)                 the answer in place of a program that has crashed or hung
//   serve_steps(root, options)         Break Raft. Each request starts the program again, so code
//                                      that crashes or hangs costs only that click
// Thread rule: the main thread.
#pragma once

#include <grader/workshop/commands.hpp>
#include <grader/workshop/wire.hpp>

namespace grader::workshop {

using GameFiles = std::map<std::string, std::string>;  // by name

struct GameOpening {
  int port = live_port;
  std::string level = "0";  // where the page opens, after `script`
  std::string script = {};
};

GameFiles files_of_game(const std::filesystem::path& root, const std::string& folder);
int serve_game(GameFiles files, const GameOpening& opening,
               const std::function<std::string(const std::string& request)>& view);
Json failure_json(const std::string& text);

struct StepOptions : GameOpening {
  std::string program;  // labs/03-raft/apps/step
};

int serve_steps(const std::filesystem::path& root, const StepOptions& options);

}  // namespace grader::workshop
