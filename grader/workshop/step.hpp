// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Serves a game's page on the learner's own machine.
//
// Interface:
//   files_of_game(root, folder)        returns the game's files together with those of shell/,
//                                      which win if names clash (see shell.js)
//   serve_game(files, opening, view)   serves the files; `view` answers each POST /view
//   failure_json(text)                 the answer for the page if the program has crashed or hung
//   serve_steps(root, options)         serves Break Raft. Each request starts the program again, so
//                                      a crash or a hang affects only that click
// Thread rule: the main thread.
#pragma once

#include <grader/workshop/commands.hpp>
#include <grader/workshop/wire.hpp>

namespace grader::workshop {

using GameFiles = std::map<std::string, std::string>;  // by name

struct GameOpening {
  int port = live_port;
  std::string level = "0";  // the page opens at this level, with `script` played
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
