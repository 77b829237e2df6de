// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// CSV as RFC 4180 has it.
//
// Interface:
//   csv_quoted(text)   a cell with exactly this text
//   csv_text(text)     the same, but text that a spreadsheet would take for a formula stays text
//   csv_line(cells)    of cells that are quoted already, or are numbers
//   read_csv(text)     the rows, without a byte order mark and without empty lines
//
// Thread rule: pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace grader {

using CsvRow = std::vector<std::string>;

inline constexpr std::string_view utf8_mark = "\xEF\xBB\xBF";  // by which Excel knows UTF-8

std::string csv_quoted(const std::string& text);
std::string csv_text(const std::string& text);
std::string csv_line(const CsvRow& cells);
std::vector<CsvRow> read_csv(std::string_view text);

}  // namespace grader
