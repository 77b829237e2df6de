// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/class/csv.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace grader {

std::string csv_quoted(const std::string& text) {
  std::string cell = "\"";
  for (const char c : text) cell.append(c == '"' ? 2 : 1, c);
  return cell + '"';
}

// Excel runs a cell that begins so, also between quotes.
std::string csv_text(const std::string& text) {
  return csv_quoted(text.find_first_of("=+-@\t\r") == 0 ? "'" + text : text);
}

std::string csv_line(const CsvRow& cells) { return fmt::format("{}\r\n", fmt::join(cells, ",")); }

std::vector<CsvRow> read_csv(std::string_view text) {
  if (text.starts_with(utf8_mark)) text.remove_prefix(utf8_mark.size());
  std::vector<CsvRow> rows(1, CsvRow(1));
  bool is_quoted = false;
  char before = 0;
  for (const char c : text) {
    if (c == '"') {
      if (!is_quoted && before == '"') rows.back().back() += c;  // the second of a pair
      is_quoted = !is_quoted;
    } else if (c == ',' && !is_quoted) {
      rows.back().emplace_back();
    } else if ((c == '\n' || c == '\r') && !is_quoted) {
      rows.emplace_back(1);
    } else {
      rows.back().back() += c;
    }
    before = c;
  }
  std::erase(rows, CsvRow(1));
  return rows;
}

}  // namespace grader
