// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/hints.hpp>
#include <grader/course/text.hpp>
#include <grader/course/translation.hpp>
#include <grader/engine/handout/withholding.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace grader {

namespace {

using WithheldTasks = std::set<std::string>;

std::string without_hints(const std::string& page, const WithheldTasks& tasks) {
  std::string text;
  bool is_withheld = false;
  for (const std::string& line : lines_of(page)) {
    if (line.starts_with("## ")) {
      is_withheld = tasks.contains(line.substr(3, 2));
      if (is_withheld) text += line + "\n\n" + say("handout.withheld") + "\n\n";
    }
    if (!is_withheld) text += line + "\n";
  }
  return text;
}

// A translation file maps each English paragraph to its translation, so hints are found by their
// text.
std::string without_translated_hints(const Course& course, const std::string& text,
                                     const WithheldTasks& tasks) {
  std::set<std::string> paragraphs;
  for (const Lab& lab : course.labs)
    for (const auto& [task, rungs] : read_hints(course.root, lab))
      for (const Rung& rung : rungs)
        for (const std::string_view paragraph : paragraphs_of(rung.text))
          if (tasks.contains(task)) paragraphs.insert(squeezed(paragraph));
  auto json = nlohmann::json::parse(text);
  auto texts = json.at("texts").get<std::map<std::string, std::string>>();
  std::erase_if(texts, [&](const auto& one) { return paragraphs.contains(squeezed(one.first)); });
  json["texts"] = texts;
  return json.dump(2) + "\n";
}

bool is_page_of(const Course& course, const std::string& path, const WithheldTasks& tasks) {
  bool is_any_of_lab = false;
  bool are_all = true;
  for (const Lab& lab : course.labs) {
    for (const Task& task : lab.tasks) {
      if (task.chapter == path) return tasks.contains(task.id);
      is_any_of_lab = is_any_of_lab || (tasks.contains(task.id) && has(path, lab.folder));
      are_all = are_all && tasks.contains(task.id);
    }
  }
  return is_any_of_lab || are_all;
}

void withhold_folded_blocks(std::string& page, bool hints, bool answers) {
  constexpr std::string_view opening = "\n<details";
  constexpr std::string_view closing = "</details>";
  for (std::size_t at = 0; (at = page.find(opening, at)) != std::string::npos; ++at) {
    const std::string summary = page.substr(at, page.find("</summary>", at) - at);
    if (has(summary, "given") || !(answers || (hints && !has(summary, "Answer")))) continue;
    const std::size_t end = std::min(page.find(closing, at), page.size()) + closing.size();
    page.replace(at, end - at, "\n" + say("handout.withheld"));
  }
}

bool is_withheld_file(const Syllabus& syllabus, const std::string& path) {
  const std::string name = path.substr(path.rfind('/') + 1);
  const std::string task = name.substr(0, 2);
  return (name.starts_with(task + "-hints") && syllabus.without_hints.contains(task)) ||
         (name.starts_with(task + "-answers") && syllabus.without_answers.contains(task));
}

}  // namespace

void withhold_help(const Course& course, const Syllabus& syllabus,
                   std::vector<HandoutFile>& files) {
  const WithheldTasks& hints = syllabus.without_hints;
  if (hints.empty() && syllabus.without_answers.empty()) return;
  std::erase_if(files,
                [&](const HandoutFile& file) { return is_withheld_file(syllabus, file.path); });
  for (HandoutFile& file : files) {
    if (file.path.ends_with("/hints.md"))
      file.text = without_hints(file.text, hints);
    else if (file.path.starts_with("labs/") && file.path.ends_with("/zh.json"))
      file.text = without_translated_hints(course, file.text, hints);
    else if (file.path.ends_with(".md"))
      withhold_folded_blocks(file.text, is_page_of(course, file.path, hints),
                             is_page_of(course, file.path, syllabus.without_answers));
  }
}

}  // namespace grader
