// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/sha256.hpp>
#include <grader/course/starters/code_version.hpp>
#include <grader/course/starters/task_files.hpp>
#include <grader/course/text.hpp>

#include <fstream>

namespace grader {

std::string fingerprint_of(const Course& course, const Task& task) {
  Sha256 hash;
  for (const std::string& file : task.files) {
    const auto path = course.root / "labs" / course.lab_of(task).folder / file;
    try {
      const std::string text = read_text(path);
      hash.add(file + "\n" + std::to_string(text.size()) + "\n");
      hash.add(text);
    } catch (const CourseError&) {  // gone, or not to be read
      return "";
    }
  }
  return hash.hex();
}

bool has_stub(const Course& course, const Task& task) {
  const std::string call = "not_implemented(\"" + task.id + "\"";
  const std::string whole = "PATINA_TODO(" + task.id + ")";
  for (const std::string& file : task.files) {
    std::ifstream stream(course.root / "labs" / course.lab_of(task).folder / file);
    for (std::string line; std::getline(stream, line);) {
      line.erase(0, line.find_first_not_of(' '));
      if (line.starts_with(call) || line.starts_with(whole)) return true;
    }
  }
  return false;
}

Fingerprints fingerprints(const Course& course, const std::vector<const Test*>& tests) {
  Fingerprints found;
  for (const Test* const test : tests)
    if (!found.contains(test->task))
      found[test->task] = code_version(course, course.task_of(*test));
  return found;
}

}  // namespace grader
