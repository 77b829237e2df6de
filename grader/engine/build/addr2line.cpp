// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/build/addr2line.hpp>

#include <algorithm>
#include <utility>

namespace grader {

std::vector<std::string> addr2line_command(const std::string& file,
                                           const std::set<std::string>& addresses) {
  std::vector<std::string> words = {"addr2line", "-afCi", "-e", file};
  words.insert(words.end(), addresses.begin(), addresses.end());
  return words;
}

// For each address, addr2line prints a line such as "0x00012ab", and then two lines for each frame:
// "main" and "/c/a.cpp:3 (discriminator 2)".
SourceFrames read_addr2line(const std::string& output) {
  SourceFrames frames;
  std::string address;
  std::string function;
  for (const std::string& line : lines_of(output)) {
    if (has(line, "addr2line: ")) continue;  // a warning
    if (line.starts_with("0x")) {
      address = line.substr(std::min(line.find_first_not_of('0', 2), line.size()));
      function.clear();
    } else if (function.empty()) {
      function = line;
    } else {
      frames[address].push_back(
          {std::exchange(function, ""), line.substr(0, line.find(" (discriminator "))});
    }
  }
  return frames;
}

}  // namespace grader
