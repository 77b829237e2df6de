// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Gives the options of `patina` their values: from the command line, the file of --config, and the
// environment.
//
// Interface:
//   add_config(app)                  adds the flag --config. REQUIRES: app has all its commands
//   parse_command_line(app, words)   as app.parse(). Call it once
//
// CLI11 checks and converts the values, and writes the help. But CLI11 gives some input a special
// meaning, which also varies between its versions: it expands "[a,b]" and "{}", ends a command at
// "++", and since 2.4 ignores an invalid environment variable. So this code classifies each
// argument itself, and also reads the config file and the environment itself.
// Invariants: an operand, or the value of an option that takes one value, is stored exactly as the
// user typed it. The argument "--" ends the options. A flag overrides the file, which overrides the
// environment. An empty setting is refused, since it usually comes from a script's unset variable.
// Thread rule: one thread.
#pragma once

#include <CLI/CLI.hpp>

#include <string>
#include <vector>

namespace patina::app {

void add_config(CLI::App& app);
void parse_command_line(CLI::App& app, const std::vector<std::string>& words);

}  // namespace patina::app
