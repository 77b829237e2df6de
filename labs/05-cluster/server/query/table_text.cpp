// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/query/table_text.hpp>

#include <patina/base/utf8.hpp>
#include <patina/shell/words.hpp>

#include <algorithm>
#include <map>

namespace patina::sql {
namespace {

struct TextColumn {
  std::size_t width = 0;
  bool has_numbers = false;
};

std::string cell_text(const resp::Reply& cell) {
  if (cell.kind == resp::Reply::Kind::number) return std::to_string(cell.number);
  return cell.kind == resp::Reply::Kind::nothing ? "NULL" : shell::quoted(cell.text);
}

void widen(std::vector<TextColumn>& columns, const resp::Reply& row) {
  constexpr std::size_t width_max = 40;  // a longer cell overflows, and does not widen its column
  columns.resize(std::max(columns.size(), row.list.size()));
  for (std::size_t i = 0; i < row.list.size(); ++i) {
    const std::size_t width = utf8::character_count(cell_text(row.list[i]));
    columns[i].width = std::clamp(width, columns[i].width, width_max);
    if (row.list[i].kind == resp::Reply::Kind::number) columns[i].has_numbers = true;
  }
}

std::string line_text(const std::vector<TextColumn>& columns, const resp::Reply& row) {
  std::string line;
  for (std::size_t i = 0; i < row.list.size(); ++i) {
    const std::string text = cell_text(row.list[i]);
    const std::size_t width = utf8::character_count(text);
    const std::string padding(columns[i].width - std::min(columns[i].width, width), ' ');
    line += (columns[i].has_numbers ? padding + text : text + padding) + "  ";
  }
  return line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
}

std::string counted(std::int64_t count, const std::string& noun) {
  return std::to_string(count) + " " + noun + (count == 1 ? "" : "s");
}

}  // namespace

std::string table_text(const resp::Reply& reply) {
  if (reply.list.size() != 3) return "the reply is not the result of a SELECT";
  const resp::Reply& titles = reply.list[0];
  const std::vector<resp::Reply>& rows = reply.list[1].list;
  const std::vector<resp::Reply>& figures = reply.list[2].list;
  std::vector<TextColumn> columns;
  widen(columns, titles);
  for (const resp::Reply& row : rows) widen(columns, row);
  std::string text = line_text(columns, titles);
  for (const resp::Reply& row : rows) text += line_text(columns, row);
  std::map<std::string, std::int64_t> cost;
  for (std::size_t i = 0; i + 1 < figures.size(); i += 2)
    cost[figures[i].text] = figures[i + 1].number;
  return text + "(" + counted(static_cast<std::int64_t>(rows.size()), "row") + "; " +
         counted(cost["regions"], "region") + " read " + counted(cost["rows_read"], "row") +
         " of " + counted(cost["bytes_read"], "byte") + ", and " +
         counted(cost["bytes_travelled"], "byte") + " travelled)";
}

}  // namespace patina::sql
