// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The file of --config: flags as TOML, or as INI without quotes.
//
// Interface:
//   add_config(app)                  adds the flag. REQUIRES: app has all its commands
//   limit_environment_to_command(app)   only the command that runs reads it. REQUIRES: the same
//   config_first(arguments)          moves the flag before the command, where CLI11 reads it
//   read_config(app, file)           throws CLI::ConfigError, which names the line and the key
//
// A key is a flag's name, with dashes or underscores. It belongs to the command of its [table], or
// else to the one that is run. CLI11's own reader skips what it does not understand, and so a typo
// could leave a node without its password.
// Invariant: a flag overrides the file, which overrides the environment.
// Thread rule: one thread.
#pragma once

#include <CLI/CLI.hpp>

#include <istream>
#include <span>
#include <vector>

namespace patina::app {

void add_config(CLI::App& app);
void limit_environment_to_command(CLI::App& app);
void config_first(std::span<char*> arguments);
std::vector<CLI::ConfigItem> read_config(const CLI::App& app, std::istream& file);

}  // namespace patina::app
