// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Warnings about flags whose value is empty, which happens when a script uses an unset variable.
// The empty value still applies, and overrides the config file and the environment. The warning
// explains its effect. Flags that reject an empty value need no warning.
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

// The source of each option's value: the command line, a line of the config file, or an environment
// variable. Options that are not set have no entry.
using SettingSources = std::map<const CLI::Option*, std::string>;
inline constexpr const char* command_line_source = "the command line";

std::vector<std::string> empty_flag_warnings(const CLI::App& command,
                                             const std::vector<std::string>& flags,
                                             const SettingSources& sources);

}  // namespace patina::app
