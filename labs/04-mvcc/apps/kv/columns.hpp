// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Rows of cells as lines whose columns stand below each other.
//
// Interface: lines_of({{"a", "1"}, {"long", "2"}})     {"a     1", "long  2"}
// Thread rule: a pure function.
#pragma once

#include <patina/base/utf8.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <vector>

namespace kv {

using patina::utf8::character_count;

inline std::vector<std::string> lines_of(const std::vector<std::vector<std::string>>& table) {
  std::vector<std::size_t> widths;
  for (const std::vector<std::string>& row : table) {
    widths.resize(std::max(widths.size(), row.size()));
    for (std::size_t i = 0; i < row.size(); ++i)
      widths[i] = std::max(widths[i], character_count(row[i]));
  }
  std::vector<std::string> lines;
  for (const std::vector<std::string>& row : table) {
    std::string& line = lines.emplace_back();
    for (std::size_t i = 0; i < row.size(); ++i)
      line += row[i] + std::string(widths[i] - character_count(row[i]) + 2, ' ');
    line.erase(line.find_last_not_of(' ') + 1);
  }
  return lines;
}

}  // namespace kv
