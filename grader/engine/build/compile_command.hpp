// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The command by which the build system compiles a unit, read from compile_commands.json.
//
// Interface:
//   compile_command(root, .., source)   the exact command of one unit of a target, but for its
//                                       output; empty if there is no such unit
//   split_command(line)                 the words of a command line, as a shell reads it
//
// Thread rule: reads only.
#pragma once

#include <grader/course/request.hpp>

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace grader {

// The arguments that compile `source` as part of `target`, without launcher, -c, -o and output.
struct CompileCommand {
  std::vector<std::string> arguments;
  std::filesystem::path folder;
};
CompileCommand compile_command(const std::filesystem::path& root, Sanitize sanitize,
                               const std::string& target, const std::filesystem::path& source);

// Blanks part words; quotes and backslashes keep them together. Nothing is expanded.
std::vector<std::string> split_command(std::string_view line);

}  // namespace grader
