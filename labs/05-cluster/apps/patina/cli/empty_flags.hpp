// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The warnings about flags whose value is empty, as when a script's variable is not set. Such a
// flag keeps its meaning, and still overrides the file and the environment. The warning says what
// is used instead. Flags that refuse an empty value get none.
//
// Interface:
//   empty_flag_warnings(command, flags, sources)   REQUIRES: the command is parsed
// Thread rule: pure.
#pragma once

#include <CLI/CLI.hpp>

#include <map>
#include <string>
#include <vector>

namespace patina::app {

// Where each option that is set has its value from: the command line, a file's line or a variable.
using SettingSources = std::map<const CLI::Option*, std::string>;
inline constexpr const char* command_line_source = "the command line";

std::vector<std::string> empty_flag_warnings(const CLI::App& command,
                                             const std::vector<std::string>& flags,
                                             const SettingSources& sources);

}  // namespace patina::app
