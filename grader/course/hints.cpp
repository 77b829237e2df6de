// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/hints.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>


namespace grader {

namespace {

void trim_blank_lines(std::string& text) {
  const std::size_t first = text.find_first_not_of('\n');
  text.erase(0, first == std::string::npos ? text.size() : first);
  while (!text.empty() && text.back() == '\n') text.pop_back();
}

}  // namespace

std::map<std::string, std::vector<Rung>> read_hints(const std::filesystem::path& root,
                                                    const Lab& lab) {
  static const Pattern task_heading(R"(^## (\d[a-z])\b.*)");
  static const Pattern rung_heading(R"(^### (\d)\. (.+)$)");
  static const Pattern passage_mark(R"(<!-- for: (.+) --> *)");
  const auto file = root / "labs" / lab.folder / "hints.md";
  std::map<std::string, std::vector<Rung>> hints;
  if (!std::filesystem::exists(file)) return hints;
  std::vector<Rung>* rungs = nullptr;
  for (const std::string& line : lines_of(read_text(file))) {
    if (const auto task = task_heading.match(line))
      rungs = &hints[(*task)[1]];
    else if (line.rfind("## ", 0) == 0)
      rungs = nullptr;
    else if (const auto rung = rung_heading.match(line); rungs != nullptr && rung)
      rungs->push_back({std::stoi((*rung)[1]), (*rung)[2], "", {HintPassage{}}});
    else if (rungs == nullptr || rungs->empty())
      continue;
    else if (const auto mark = passage_mark.match(line))
      rungs->back().passages.push_back({listed_words((*mark)[1]), ""});
    else
      rungs->back().passages.back().text += line + "\n";
  }
  for (auto& [task, its_rungs] : hints) {
    for (Rung& rung : its_rungs) {
      for (HintPassage& passage : rung.passages) trim_blank_lines(passage.text);
      rung.text = text_of_passages(rung.passages);
    }
  }
  return hints;
}

// A list that marks have interrupted becomes one list again.
std::string text_of_passages(const std::vector<HintPassage>& passages) {
  std::string text;
  bool is_in_list = false;
  for (const HintPassage& passage : passages) {
    if (passage.text.empty()) continue;
    const bool is_list = passage.text.starts_with("- ");
    if (!text.empty()) text += is_in_list && is_list ? "\n" : "\n\n";
    text += passage.text;
    is_in_list = is_list;
  }
  return text;
}

}  // namespace grader
