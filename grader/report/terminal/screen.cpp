// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/report/terminal/screen.hpp>

#include <grader/course/text.hpp>
#include <grader/report/terminal/layout.hpp>

#include <algorithm>
#include <map>
#include <set>

namespace grader {
namespace {

std::string without_colors(std::string line) {
  for (std::size_t at = line.find('\033'); at != std::string::npos; at = line.find('\033', at))
    line.erase(at, line.find('m', at) - at + 1);
  return line;
}

// Is `line` the rest of a step or of a quoted sentence, which did not fit into the line before?
bool is_continuation(const std::string& before, const std::string& line, std::size_t columns) {
  if (before.ends_with(',')) return true;
  if (display_width(before) <= columns / 2) return false;
  if (line.starts_with("    |     ")) return true;
  const std::size_t indent = line.find_first_not_of(' ');
  const std::size_t after_number = line.find_first_not_of("0123456789-", indent);
  if (indent < 8 || after_number == std::string::npos) return false;
  const std::string lead = line.substr(indent, after_number + 2 - indent);
  return after_number == indent || !(lead.ends_with(". ") || lead.starts_with("-- "));
}

// A part consists of a heading, if it is a list, and of entries. An entry is cut only if not even
// the first entry fits, and then it ends with three dots.
class ShownPart {
 public:
  ShownPart(const ScreenPart& part, std::size_t columns) : keeps_(part.keeps), columns_(columns) {
    const bool is_list = keeps_ == Keeps::first_entries || keeps_ == Keeps::last_entries;
    std::string before;
    for (const std::string& line : lines_of(part.text)) {
      if (line.empty()) continue;
      if (is_list && heading_.empty()) {
        heading_ = line + "\n";
        continue;
      }
      const std::string plain = without_colors(line);
      if (entries_.empty() || (is_list && !is_continuation(before, plain, columns)))
        entries_.emplace_back();
      entries_.back() += line + "\n";
      before = plain;
    }
  }

  // Shows as much more as fits into `rows`, and returns the rows that this takes.
  std::size_t grow(std::size_t rows) {
    const std::size_t before = rows_of(text_, columns_);
    std::string more = cut_to(before + rows);
    const std::size_t after = rows_of(more, columns_);
    if (after < before) return 0;
    text_ = std::move(more);
    return after - before;
  }

  const std::string& text() const { return text_; }

 private:
  // The most important entry comes first.
  std::vector<std::size_t> order() const {
    std::vector<std::size_t> marked;
    std::vector<std::size_t> others;
    for (std::size_t i = entries_.size(); i-- > 0;) {
      const bool is_marked =
          keeps_ == Keeps::last_entries && without_colors(entries_[i]).starts_with("  >>");
      if (is_marked && marked.empty()) others.clear();  // they follow the failure
      (is_marked ? marked : others).push_back(i);
    }
    if (keeps_ != Keeps::last_entries) std::ranges::reverse(others);
    marked.insert(marked.end(), others.begin(), others.end());
    return marked;
  }

  std::string beginning_of(const std::string& entry, std::size_t rows) const {
    std::vector<std::string> lines = lines_of(wrap_screen(entry, columns_));
    lines.resize(std::min(rows, lines.size()));
    lines.back() = shorten(without_colors(lines.back()) + " ...", columns_);
    std::string text;
    for (const std::string& line : lines) text += line + "\n";
    return text;
  }

  std::string cut_to(std::size_t rows) const {
    const std::size_t heading_rows = rows_of(heading_, columns_);
    if (entries_.empty() || rows <= heading_rows) return "";
    rows -= heading_rows;
    const std::vector<std::size_t> wanted = order();
    std::set<std::size_t> shown;
    for (const std::size_t i : wanted) {
      const std::size_t height = rows_of(entries_[i], columns_);
      if (height > rows) break;
      rows -= height;
      shown.insert(i);
    }
    if (shown.empty())
      return keeps_ == Keeps::all ? "" : heading_ + beginning_of(entries_[wanted.front()], rows);
    const bool ends_in_heading = keeps_ == Keeps::first_entries && shown.size() > 1 &&
                                 shown.size() < entries_.size() &&
                                 entries_[*shown.rbegin()].ends_with(":\n");
    if (ends_in_heading) shown.erase(shown.size() - 1);
    std::string text = heading_;
    for (const std::size_t i : shown) text += entries_[i];
    return text;
  }

  Keeps keeps_;
  std::size_t columns_;
  std::string heading_;
  std::vector<std::string> entries_;
  std::string text_;
};

}  // namespace

std::string wrap_screen(const std::string& text, std::size_t columns) {
  std::string wrapped;
  for (const std::string& line : lines_of(text)) {
    const std::vector<std::string> rows = wrap(without_colors(line), columns);
    for (const std::string& row : rows) wrapped += (rows.size() == 1 ? line : row) + "\n";
  }
  return wrapped;
}

std::size_t rows_of(const std::string& text, std::size_t columns) {
  return static_cast<std::size_t>(std::ranges::count(wrap_screen(text, columns), '\n'));
}

std::string fit_screen(const std::vector<ScreenPart>& parts, std::size_t rows,
                       std::size_t columns) {
  std::vector<ShownPart> shown;
  std::multimap<int, std::size_t> by_rank;
  for (const ScreenPart& part : parts) {
    by_rank.emplace(part.rank, shown.size());
    shown.emplace_back(part, columns);
  }
  for (const auto& [rank, i] : by_rank) rows -= shown[i].grow(std::min(rows, parts[i].share_rows));
  for (const auto& [rank, i] : by_rank) rows -= shown[i].grow(rows);
  std::string text;
  for (const ShownPart& part : shown) text += part.text();
  return text;
}

}  // namespace grader
