// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reads and writes CSV as specified in RFC 4180.
//
// Interface:
//   csv_quoted(text)   a cell with exactly this text
//   csv_text(text)     like csv_quoted, but stops a spreadsheet from reading the text as a formula
//   csv_line(cells)    one line, from cells that are already quoted or are numbers
//   read_csv(text)     the rows, without a byte order mark and without empty lines
//   read_table(file, encoding, headings, titles)
//                      the rows of a file saved by any spreadsheet: with commas, semicolons or
//                      tabs. `encoding` applies only if the file has no byte order mark and is not
//                      UTF-8. Short rows are padded. The heading row is the row that contains the
//                      most names from `headings`. Any rows above it are moved to `titles`. With
//                      `titles`, empty lines stay, so that rows have a spreadsheet's numbers
//   column_in(head, heading)
//                      the heading's index, ignoring case and outer spaces; head.size() if absent
//
// Thread rule: pure, except for reading the file.
#pragma once

#include <grader/course/encoding.hpp>

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace grader {

using CsvRow = std::vector<std::string>;
using CsvTable = std::vector<CsvRow>;

std::string csv_quoted(const std::string& text);
std::string csv_text(const std::string& text);
std::string csv_line(const CsvRow& cells);
std::string csv_of(const CsvTable& table);  // with the BOM, and all cells quoted
CsvTable read_csv(std::string_view text, char separator = ',', bool keeps_empty_lines = false);
CsvTable read_table(const std::filesystem::path& file, const std::string& encoding,
                    const CsvRow& headings = {}, CsvTable* titles = nullptr);
std::size_t column_in(const CsvRow& head, const std::string& heading);
// Undoes a spreadsheet's formatting of an id: " 48101.0" becomes "48101".
std::string id_in(const std::string& cell);
std::string as_text_cell(const std::string& text);  // csv_text() without the quotes

}  // namespace grader
