// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What was typed, turned into tests.
#include <grader/course/catalogue.hpp>
#include <grader/course/manifest.hpp>
#include <grader/course/nearest.hpp>
#include <grader/course/selection.hpp>
#include <grader/course/text.hpp>

#include <algorithm>
#include <set>

namespace grader {

namespace {

// "1a" for "task1a" and "task-1a".
std::string without_kind(std::string word) {
  for (const std::string_view kind : {"lab", "task", "test"})
    if (word.starts_with(kind)) return word.erase(0, word.find_first_not_of("-_ ", kind.size()));
  return word;
}

// Also of a folder, as in "labs/01-ownership/". Empty if the word spells no id.
std::string id_spelled(const Course& course, std::string word) {
  while (word.ends_with('/')) word.pop_back();
  word = without_kind(word.substr(word.rfind('/') + 1));
  for (const Lab& lab : course.labs)
    if (lab.id == word || lab.id == "0" + word || lab.folder == word ||
        lab.folder == lab.id + "-" + word)
      return lab.id;
  if (word.starts_with('0')) word.erase(0, 1);
  if (word.size() > 2 && word[word.size() - 2] == '.') word.insert(word.size() - 1, "0");
  return course.task(word) != nullptr || course.test(word) != nullptr ? word : "";
}

// By the end of its path, with or without the extension.
bool is_file_named(std::filesystem::path file, const std::string& word) {
  const std::size_t begin = word.find_first_not_of("./");
  if (begin == std::string::npos) return false;
  const std::string tail = "/" + word.substr(begin);
  return file.string().ends_with(tail) || file.replace_extension().string().ends_with(tail);
}

std::vector<std::string> tasks_with_file(const Course& course, const std::string& word) {
  std::vector<std::string> ids;
  for (const Lab& lab : course.labs) {
    const auto is_named = [&](const std::string& file) {
      return is_file_named(course.root / "labs" / lab.folder / file, word);
    };
    for (const Task& task : lab.tasks)
      if (std::ranges::any_of(task.files, is_named) ||
          is_file_named(course.root / task.chapter, word))
        ids.push_back(task.id);
  }
  return ids;
}

[[noreturn]] void fail_unknown(const Course& course, const std::string& word) {
  if (word == "all") throw UsageError(say("usage.all"));
  std::vector<std::string> known;
  for (const Assignment& assignment : course.syllabus.assignments) known.push_back(assignment.name);
  for (const Lab& lab : course.labs) {
    known.push_back(lab.id);
    for (const Task& task : lab.tasks) known.push_back(task.id);
    for (const Test& test : lab.tests) known.push_back(test.id);
  }
  throw UsageError(say("usage.unknown-word", word, did_you_mean(word, known)));
}

}  // namespace

std::vector<std::string> ids_meant(const Course& course, const std::string& word) {
  if (course.test(word) != nullptr || course.task(word) != nullptr) return {word};
  if (const Assignment* const assignment = course.syllabus.named(word)) {
    std::vector<std::string> ids;
    for (const AssignedTask& task : assignment->tasks) ids.push_back(task.id);
    return ids;
  }
  const std::string lower = in_lower_case(word);
  if (const std::string id = id_spelled(course, lower); !id.empty()) return {id};
  const std::vector<std::string> tasks = tasks_with_file(course, word);
  return tasks.empty() ? tasks_with_file(course, lower) : tasks;
}

std::vector<const Test*> select(const Course& course, const std::vector<std::string>& words,
                                bool public_only) {
  std::set<std::string> ids;
  for (const std::string& word : words) {
    const bool is_kind = !word.empty() && without_kind(word).empty();  // as in "run lab 1"
    if (is_kind && &word != &words.back()) continue;
    const std::vector<std::string> meant = ids_meant(course, word);
    if (meant.empty() && course.syllabus.named(word) != nullptr)
      throw UsageError(say("syllabus.only-written", word));
    if (meant.empty()) fail_unknown(course, word);
    ids.insert(meant.begin(), meant.end());
  }

  std::vector<const Test*> selected;
  for (const Lab& lab : course.labs) {
    for (const Test& test : lab.tests) {
      const bool is_wanted =
          words.empty() || ids.contains(lab.id) || ids.contains(test.task) || ids.contains(test.id);
      if (is_wanted && !(public_only && test.is_hidden)) selected.push_back(&test);
    }
  }
  return selected;
}

}  // namespace grader
