// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/hint_steps.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace grader {

namespace {

std::set<std::string> tests_in_mark(const std::string& task, const std::string& list) {
  static const Pattern range(R"((\d{1,3})-(\d{1,3}))");
  std::set<std::string> tests;
  for (const std::string& word : listed_words(list)) {
    const auto ends = range.match(word);
    const int first = ends ? std::stoi((*ends)[1]) : 0;
    const int last = ends ? std::stoi((*ends)[2]) : 0;
    if (first >= last) {
      tests.insert(fmt::format("{}.{}", task, word));
      continue;
    }
    for (int number = first; number <= last; ++number)
      tests.insert(fmt::format("{}.{:02}", task, number));
  }
  return tests;
}

}  // namespace

std::map<std::string, std::vector<HintStep>> read_hint_steps(const std::filesystem::path& root,
                                                             const Lab& lab) {
  static const Pattern step_mark(R"(<!-- step ([a-z_-]+):(.*)--> *)");
  const auto file = root / "labs" / lab.folder / "hints.md";
  std::map<std::string, std::vector<HintStep>> steps;
  if (!std::filesystem::exists(file)) return steps;
  std::string task;
  for (const std::string& line : lines_of(read_text(file))) {
    if (line.starts_with("## ")) task = line.substr(3, 2);
    if (const auto mark = step_mark.match(line))
      steps[task].push_back({(*mark)[1], tests_in_mark(task, (*mark)[2])});
  }
  return steps;
}

std::set<std::string> steps_about(const std::vector<HintStep>& steps, const Test* test) {
  std::set<std::string> all;
  std::set<std::string> listing;
  for (const HintStep& step : steps) {
    all.insert(step.name);
    if (test != nullptr && (step.tests.contains(test->id) || step.tests.contains(test->sibling)))
      listing.insert(step.name);
  }
  return listing.empty() ? all : listing;
}

std::string text_about(const Rung& rung, const std::set<std::string>& names) {
  const auto is_asked_for = [&](const std::string& name) { return names.contains(name); };
  std::vector<HintPassage> passages = rung.passages;
  std::erase_if(passages, [&](const HintPassage& passage) {
    return !passage.steps.empty() && std::ranges::none_of(passage.steps, is_asked_for);
  });
  return text_of_passages(passages);
}

}  // namespace grader
