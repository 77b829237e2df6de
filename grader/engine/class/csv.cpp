// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/manifest.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/csv.hpp>
#include <grader/engine/submission/code_page_repair.hpp>
#include <grader/engine/submission/source_text.hpp>
#include <grader/report/printable.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace grader {
namespace {

constexpr std::uintmax_t table_bytes_max = 16U << 20U;
constexpr std::size_t table_cells_max = 2'000'000;

// Finds the row near the top that has the most `headings`. Returns their count and the row's index.
std::pair<std::ptrdiff_t, std::size_t> heading_row(const CsvTable& table, const CsvRow& headings) {
  constexpr std::size_t title_rows_max = 10;
  std::pair<std::ptrdiff_t, std::size_t> best;
  for (std::size_t i = 0; i < table.size() && i <= title_rows_max; ++i) {
    const auto count = std::ranges::count_if(headings, [&](const std::string& heading) {
      return column_in(table[i], heading) < table[i].size();
    });
    if (count > best.first) best = {count, i};
  }
  return best;
}

// Picks the separator with which the most headings are found. In a tie, picks the separator that
// splits the heading row into the most cells.
char separator_of(const std::string& text, const CsvRow& headings) {
  constexpr std::size_t sample_bytes = 16'000;
  const auto rank = [&](char separator) {
    const CsvTable sample = read_csv(text.substr(0, sample_bytes) + " ", separator);
    const auto [count, row] = heading_row(sample, headings);
    return std::pair(count, sample[row].size());
  };
  return std::max({',', ';', '\t'}, [&](char a, char b) { return rank(a) < rank(b); });
}

std::string text_of_sheet(const std::filesystem::path& file, const std::string& encoding) {
  const auto has_zero = [](const std::string& text) { return text.find('\0') != text.npos; };
  const std::string bytes = read_text(file);
  std::optional<std::string> text = to_utf8(bytes);
  if (!text || has_zero(*text)) text = to_utf8(bytes, encoding_of_files(encoding));
  if (!text && !has_zero(bytes))
    throw UsageError(encoding.empty() ? say("class.encoding-unknown", file.string())
                                      : say("class.encoding-wrong", file.string(), encoding));
  if (!text || has_zero(as_source(*text))) throw UsageError(say("class.no-csv", file.string()));
  return as_source(*text);
}

}  // namespace

std::string csv_quoted(const std::string& text) {
  std::string cell = "\"";
  for (const char c : text) cell.append(c == '"' ? 2 : 1, c);
  return cell + '"';
}

std::string csv_text(const std::string& text) { return csv_quoted(as_text_cell(text)); }

std::string csv_line(const CsvRow& cells) { return fmt::format("{}\r\n", fmt::join(cells, ",")); }

std::string csv_of(const CsvTable& table) {
  std::string text(utf8_mark);
  for (CsvRow cells : table) {
    for (std::string& cell : cells) cell = csv_quoted(cell);
    text += csv_line(cells);
  }
  return text;
}

CsvTable read_csv(std::string_view text, char separator, bool keeps_empty_lines) {
  std::vector<CsvRow> rows(1, CsvRow(1));
  bool is_quoted = false;
  char before = 0;
  for (const char c : without_utf8_mark(text)) {
    if (c == '"') {
      if (!is_quoted && before == '"') rows.back().back() += c;  // "" inside quotes is one quote
      is_quoted = !is_quoted;
    } else if (c == separator && !is_quoted) {
      rows.back().emplace_back();
    } else if ((c == '\n' || c == '\r') && !is_quoted) {
      if (c == '\r' || before != '\r') rows.emplace_back(1);
    } else {
      rows.back().back() += c;
    }
    before = c;
  }
  while (!rows.empty() && rows.back() == CsvRow(1)) rows.pop_back();
  if (!keeps_empty_lines) std::erase(rows, CsvRow(1));
  return rows;
}

CsvTable read_table(const std::filesystem::path& file, const std::string& encoding,
                    const CsvRow& headings, CsvTable* titles) {
  const std::string too_large = say("class.no-table", file.string(), table_bytes_max >> 20U);
  if (!std::filesystem::is_regular_file(file) || std::filesystem::file_size(file) > table_bytes_max)
    throw UsageError(too_large);
  std::string text = text_of_sheet(file, encoding);
  if (text.starts_with("sep=")) text.erase(0, text.find('\n') + 1);  // a hint for Excel
  CsvTable table = read_csv(text, separator_of(text, headings), titles != nullptr);
  if (table.empty() || std::count(text.begin(), text.end(), '"') % 2 != 0)
    throw UsageError(say("class.no-csv", file.string()));
  const std::size_t above = heading_row(table, headings).second;
  const auto head = table.begin() + static_cast<std::ptrdiff_t>(above);
  if (titles != nullptr) titles->assign(table.begin(), head);
  table.erase(table.begin(), head);
  const std::size_t width = table.front().size();
  if (width * table.size() > table_cells_max) throw UsageError(too_large);
  for (std::size_t i = 0; i < table.size(); ++i) {
    while (table[i].size() > width && table[i].back().empty()) table[i].pop_back();
    if (table[i].size() > width)
      throw UsageError(say("class.long-row", file.string(), above + i + 1));
    table[i].resize(width);
  }
  return table;
}

std::size_t column_in(const CsvRow& head, const std::string& heading) {
  auto found = std::ranges::find(head, heading);
  const auto plain = [](const std::string& cell) { return in_lower_case(without_margins(cell)); };
  if (found == head.end()) found = std::ranges::find(head, plain(heading), plain);
  return static_cast<std::size_t>(found - head.begin());
}

std::string id_in(const std::string& cell) {
  std::string id = without_margins(cell);
  const std::size_t point = id.find_first_not_of("0123456789");
  if (point != 0 && point != std::string::npos && (id[point] == '.' || id[point] == ',') &&
      point == id.find_last_not_of('0'))
    id.resize(point);
  return id;
}

// Excel evaluates a cell that begins with one of these characters, even if the cell is quoted.
std::string as_text_cell(const std::string& text) {
  return text.find_first_of("=+-@\t\r") == 0 ? "'" + text : text;
}

}  // namespace grader
