// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Translates addresses in a program or an object file to function names and source lines.
//
// Interface: the caller runs addr2line_command(file, addresses), in a sandbox if need be, and hands
// its output to read_addr2line. Addresses are hexadecimal, and there is at least one.
// Thread rule: pure.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

namespace grader {

struct SourceFrame {
  std::string function;  // "??" if unknown; the same goes for `place`
  std::string place;     // "/c/a.cpp:3"
};

// Maps an address, without leading zeros, to its frames: the innermost function first, then the
// functions into which it was inlined.
using SourceFrames = std::map<std::string, std::vector<SourceFrame>>;

std::vector<std::string> addr2line_command(const std::string& file,
                                           const std::set<std::string>& addresses);
SourceFrames read_addr2line(const std::string& output);

}  // namespace grader
