// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/report/terminal/screen.hpp>

#include <grader/course/text.hpp>
#include <grader/report/terminal/layout.hpp>

#include <algorithm>
#include <map>

namespace grader {
namespace {

std::string without_colors(std::string line) {
  for (std::size_t at = line.find('\033'); at != std::string::npos; at = line.find('\033', at))
    line.erase(at, line.find('m', at) - at + 1);
  return line;
}

class ShownPart {
 public:
  ShownPart(const ScreenPart& part, std::size_t columns)
      : lines_(lines_of(part.text)), keeps_end_(part.keeps_end), columns_(columns) {
    std::erase(lines_, "");
    if (keeps_end_) drop_what_follows_the_mark();
  }

  // Shows as many more lines as fit into `rows`, and returns the rows that they take.
  std::size_t grow(std::size_t rows) {
    std::size_t used = 0;
    for (; shown_ < lines_.size(); ++shown_) {
      const std::string& line = lines_[keeps_end_ && shown_ > 0 ? lines_.size() - shown_ : shown_];
      const std::size_t height = wrap(without_colors(line), columns_).size();
      if (used + height > rows) break;
      used += height;
    }
    return used;
  }

  std::string text() const {
    std::string all;
    // Do not show a heading without any of its lines.
    if (shown_ == 1 && lines_.size() > 1) return all;
    const bool ends_in_heading =
        !keeps_end_ && shown_ > 1 && shown_ < lines_.size() && lines_[shown_ - 1].ends_with(':');
    for (std::size_t i = 0; i < shown_ - (ends_in_heading ? 1 : 0); ++i)
      all += lines_[keeps_end_ && i > 0 ? lines_.size() - shown_ + i : i] + "\n";
    return all;
  }

 private:
  // Drops the lines after the last entry that is marked with ">>". That entry may have several
  // lines, and ends with the line that contains "<- ".
  void drop_what_follows_the_mark() {
    const auto is_marked = [](const auto& line) {
      return without_colors(line).starts_with("  >>");
    };
    const auto mark = std::find_if(lines_.rbegin(), lines_.rend(), is_marked);
    if (mark == lines_.rend()) return;
    const auto has_arrow = [](const std::string& line) { return has(line, "<- "); };
    const auto last = std::find_if(mark.base() - 1, lines_.end(), has_arrow);
    if (last != lines_.end()) lines_.erase(last + 1, lines_.end());
  }

  std::vector<std::string> lines_;
  bool keeps_end_;
  std::size_t columns_;
  std::size_t shown_ = 0;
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
