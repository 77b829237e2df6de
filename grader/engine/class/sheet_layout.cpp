// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/sheet_layout.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>
#include <cassert>

namespace grader {
namespace {

SheetColumn column_headed(const std::string& heading) {
  const std::string name = in_lower_case(without_margins(heading));
  const std::size_t at = name.rfind("(of ");
  if (at == std::string::npos || !name.ends_with(')')) return {name, std::nullopt};
  const auto max = hundredths_in(name.substr(at + 4, name.size() - at - 5));
  return {max ? without_margins(name.substr(0, at)) : name, max};
}

}  // namespace

SheetLayout::SheetLayout(const Sheet& sheet) : sheet_(sheet) {
  assert(!sheet.table.empty());
  constexpr std::string_view start = "upload (";
  const std::string own = in_lower_case(stamp_heading(sheet.name));
  std::size_t count = 0;
  for (const std::string& heading : sheet.table.front()) {
    const std::string& name = columns_.emplace_back(column_headed(heading)).name;
    if (!name.starts_with("upload (decisions") || !name.ends_with(')')) continue;
    if (name != own) {
      const std::string other = name.substr(start.size(), name.size() - start.size() - 1) + ".csv";
      throw UsageError(say("class.sheet-copy", sheet.name, one_line(other)));
    }
    stamps_ = columns_.size() - 1;
    ++count;
  }
  if (count == 1) return;
  if (column_in(sheet.table.front(), "key") < columns_.size())
    throw UsageError(say("class.sheet-older", sheet.name));
  throw UsageError(say("class.sheet-no-stamps", sheet.name, stamp_heading(sheet.name)));
}

SheetRow SheetLayout::place(std::size_t line) const {
  return {sheet_.name, sheet_.title_rows + line + 1};
}

std::string SheetLayout::stamp(std::size_t line) const {
  return in_lower_case(without_margins(sheet_.table.at(line).at(stamps_)));
}

std::string SheetLayout::cell(std::size_t line, const std::string& name) const {
  const auto found = std::ranges::find(columns_, name, &SheetColumn::name);
  if (found == columns_.end()) return "";
  const auto column = static_cast<std::size_t>(found - columns_.begin());
  const std::string text = without_margins(sheet_.table.at(line).at(column));
  return text.starts_with('\'') ? text.substr(1) : text;  // as csv_text() writes it
}

std::string SheetLayout::subject(std::size_t line) const {
  return in_lower_case(cell(line, cell(line, "id").empty() ? "learner" : "id"));
}

}  // namespace grader
