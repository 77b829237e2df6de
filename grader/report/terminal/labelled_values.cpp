// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/report/terminal/labelled_values.hpp>

#include <algorithm>

namespace grader {

void LabelledValues::add(const std::string& label, const std::string& value) {
  if (!value.empty()) rows_.emplace_back(label, value);
}

std::string LabelledValues::text(const Paint& paint, std::size_t columns) const {
  std::string all;
  for (const std::string& entry : entries(paint, columns)) all += entry;
  return all;
}

std::vector<std::string> LabelledValues::entries(const Paint& paint, std::size_t columns) const {
  std::size_t width = 0;
  for (const auto& [label, value] : rows_) width = std::max(width, display_width(label));
  const std::size_t indent = width + 4;
  const std::size_t room = std::max<std::size_t>(columns, indent + 20) - indent;
  std::vector<std::string> all;
  for (const auto& [label, value] : rows_) {
    std::string& entry = all.emplace_back();
    std::string begin = "  " + paint.calm(pad(label, width)) + "  ";
    for (const std::string& line : wrap(value, room)) {
      entry += begin + line + "\n";
      begin = std::string(indent, ' ');
    }
  }
  return all;
}

}  // namespace grader
