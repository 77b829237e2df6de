// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/cli/completion.hpp>
#include <grader/course/text.hpp>
#include <grader/course/verdict.hpp>

#include <sstream>

namespace grader {
namespace {

// There are many tests. So where a task id is also valid, test ids are offered only after the user
// has typed two characters, such as "1a".
void offer_ids(const Course& course, const std::string& value, const std::string& typed,
               std::vector<std::string>& words) {
  const bool is_any = has(value, "WHAT");
  const bool wants_labs = is_any || has(value, "LAB") || value == "--lab" || value == "--through" ||
                          value == "--workshop" || value == "--given";
  const bool wants_tasks = is_any || has(value, "TASK") || value == "--tasks";
  const bool wants_tests = has(value, "TEST") || (is_any && typed.size() >= 2);
  for (const Lab& lab : course.labs) {
    if (wants_labs) words.push_back(lab.id + "\t" + lab.title);
    for (const Task& task : lab.tasks)
      if (wants_tasks) words.push_back(task.id + "\t" + task.title);
    for (const Test& test : lab.tests)
      if (wants_tests && !test.is_hidden) words.push_back(test.id);
  }
}

void offer_rules_and_verdicts(const Course& course, std::vector<std::string>& words) {
  for (const Lab& lab : course.labs)
    for (const Rule& rule : lab.rules) words.push_back(rule.id + "\t" + rule.sentence);
  for (int verdict = 0; verdict <= static_cast<int>(Verdict::skipped); ++verdict)
    words.emplace_back(to_string(static_cast<Verdict>(verdict)));
}

void offer_apps(const Course& course, const std::string& id, std::vector<std::string>& words) {
  const Lab* const lab = course.lab(id);
  if (lab == nullptr) return;
  std::error_code none;
  for (const auto& app :
       std::filesystem::directory_iterator(course.root / "labs" / lab->folder / "apps", none))
    if (app.is_directory()) words.push_back(app.path().filename().string());
}

}  // namespace

std::vector<std::string> completions(const Arguments& arguments, Context& context,
                                     const std::string& line) {
  std::vector<std::string> typed;
  std::istringstream stream(line);
  for (std::string word; stream >> word;) typed.push_back(word);
  if (typed.empty() || line.ends_with(' ')) typed.emplace_back();
  const ExpectedWord next = arguments.expected(typed);
  std::vector<std::string> words = next.words;
  if (words.empty() && !next.value.empty()) {
    const Course& course = context.course();
    const bool is_operand = !next.value.starts_with('-');
    if (is_operand && next.verb == "play" && next.operands.size() == 1)
      offer_apps(course, next.operands.front(), words);
    else
      offer_ids(course, next.value, typed.back(), words);
    if (is_operand && next.verb == "explain" && !typed.back().empty())
      offer_rules_and_verdicts(course, words);
  }
  std::erase_if(words, [&](const std::string& word) { return !word.starts_with(typed.back()); });
  for (std::string& word : words) word = word.substr(0, word.find('\n'));
  return words;
}

}  // namespace grader
