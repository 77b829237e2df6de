// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/leaks.hpp>

#include <algorithm>
#include <cctype>

namespace grader {
namespace {

constexpr std::size_t lines_in_a_row = 5;
constexpr std::size_t lines_of_a_short_region_min = 3;
constexpr std::size_t letters_min = 6;
constexpr std::size_t tag_max = 10;  // a test's id is shorter

// Without blanks at its ends and doubled ones; empty if it says too little to count.
std::string essence(const std::string& line) {
  std::string result;
  std::size_t letters = 0;
  for (const char c : line) {
    const bool is_blank = c == ' ' || c == '\t' || c == '\r';
    if (is_blank && (result.empty() || result.back() == ' ')) continue;
    result += is_blank ? ' ' : c;
    letters += std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' ? 1U : 0U;
  }
  while (!result.empty() && result.back() == ' ') result.pop_back();
  return letters < letters_min || result.starts_with("//") ? "" : result;
}

struct EssentialLine {
  std::string text;
  int number = 0;
};

std::vector<EssentialLine> essential(const std::vector<std::string>& lines) {
  std::vector<EssentialLine> result;
  int number = 0;
  for (const std::string& line : lines) {
    ++number;
    const std::string text = essence(line);
    if (!text.empty()) result.push_back({text, number});
  }
  return result;
}

std::string joined(const std::vector<EssentialLine>& lines, std::size_t from, std::size_t count) {
  std::string text;
  for (std::size_t i = from; i < from + count; ++i) text += lines[i].text + "\n";
  return text;
}

}  // namespace

Secrets::Secrets(const Course& course, const HandoutPlan& plan)
    : folder_(course.root.string() + "/") {
  for (const Region& region : blank_regions(course, plan)) add_code(region.body, region.task);
  for (const Lab& lab : course.labs)
    for (const Test& test : lab.tests)
      if (test.is_hidden) hidden_.insert(test.id);
}

void Secrets::add_code(const std::vector<std::string>& lines, const std::string& origin) {
  const auto code = essential(lines);
  if (code.size() < lines_of_a_short_region_min) return;
  const std::size_t count = std::min(lines_in_a_row, code.size());
  for (std::size_t at = 0; at + count <= code.size(); ++at)
    code_.emplace(joined(code, at, count), origin);
}

std::vector<std::string> Secrets::leaks_in(const std::string& path, std::string_view text) const {
  std::vector<std::string> leaks;
  if (has(text, folder_)) leaks.push_back(say("handout.leak-folder", path, folder_));
  for (std::size_t at = text.find('['); at != text.npos; at = text.find('[', at + 1)) {
    const std::string_view tag = text.substr(at + 1, text.substr(at + 1, tag_max).find(']'));
    if (tag.size() < tag_max && hidden_.contains(std::string(tag)))
      leaks.push_back(say("handout.leak-test", path, tag));
  }
  const auto code = essential(lines_of(text));
  for (std::size_t at = 0; at < code.size(); ++at) {
    for (std::size_t count = lines_of_a_short_region_min; count <= lines_in_a_row; ++count) {
      if (at + count > code.size()) break;
      const auto found = code_.find(joined(code, at, count));
      if (found != code_.end())
        leaks.push_back(say("handout.leak-code", path, code[at].number, found->second));
    }
  }
  return leaks;
}

}  // namespace grader
