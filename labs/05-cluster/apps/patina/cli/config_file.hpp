// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reads the TOML file that --config names. toml++ parses it, and this code maps its keys to flags.
//
// Interface:
//   read_config(app, command, file)   the settings for this command of the app. Throws
//                                     CLI::ConfigError, which names the line and the key
//
// A key is a flag's name, with dashes or underscores. A key in a [table] belongs to the command of
// that name, and a key at the top belongs to the command that is being run. CLI11's own reader is
// not used, because it skips what it does not understand: a typo could leave a node without its
// password.
// Invariant: a key in the command's table replaces the same key at the top, even if it is a list.
// Thread rule: one thread.
#pragma once

#include <CLI/CLI.hpp>

#include <cstddef>
#include <istream>
#include <string>
#include <vector>

namespace patina::app {

struct FileSetting {
  std::string name;  // of the flag, such as "--data"
  std::vector<std::string> values;
  std::size_t line = 0;
};

std::vector<FileSetting> read_config(const CLI::App& app, const CLI::App& command,
                                     std::istream& file);

}  // namespace patina::app
