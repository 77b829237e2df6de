// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/syntax/lexer.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/given_reference.hpp>
#include <grader/engine/submission/source_text.hpp>

#include <algorithm>
#include <fstream>

namespace grader {
namespace {

constexpr const char* given_code_file = ".grader/handed-out.txt";  // a checksum on each line
constexpr const char* solution_marker = "// BEGIN SOLUTION";

std::string checksum_of_code(const std::string& text) {
  const std::string source = unspliced(as_source(text));
  Sha256 hash;
  Lexer lexer(source);
  while (const Token token = lexer.next())
    if (token.is_code()) hash.add(token.text);
  return hash.hex();
}

// Empty if the solutions are not here, or if the file has nothing for the learner to write.
std::string checksum_of_reference(const Course& course, const Task& task, const std::string& file) {
  const std::filesystem::path path = course.root / "solutions" / course.lab_of(task).folder / file;
  if (!std::filesystem::is_regular_file(path)) return "";
  const std::string text = read_text(path);
  return has(text, solution_marker) ? checksum_of_code(text) : "";
}

std::string remembered_code(const Course& course) {
  const std::filesystem::path file = course.root / given_code_file;
  return std::filesystem::is_regular_file(file) ? read_text(file) : "";
}

bool is_given_reference(const Course& course, const Task& task, const std::string& file,
                        const std::string& text) {
  const auto gives_it = [&](const Assignment& one) { return one.given.contains(task.id); };
  if (std::ranges::any_of(course.syllabus.assignments, gives_it) &&
      checksum_of_code(text) == checksum_of_reference(course, task, file))
    return true;
  // No handout has the marker: this is how a teacher tries the reference.
  return !has(text, solution_marker) && has(remembered_code(course), checksum_of_code(text));
}

}  // namespace

// A clone that cannot be written to still makes handouts.
void remember_given(const Course& course, const std::set<std::string>& tasks) {
  const std::string known = remembered_code(course);
  std::string added;
  for (const std::string& id : tasks)
    for (const std::string& file : course.task(id)->files)
      if (const std::string checksum = checksum_of_reference(course, *course.task(id), file);
          !has(known, checksum))
        added += checksum + "\n";
  if (added.empty()) return;
  const std::filesystem::path file = course.root / given_code_file;
  std::error_code read_only;
  std::filesystem::create_directories(file.parent_path(), read_only);
  std::ofstream(file, std::ios::app) << added;
}

void note_given_reference(const Course& course, const std::vector<const Test*>& tests,
                          Submission& submission) {
  std::set<const Task*> tasks;
  for (const Test* test : tests) tasks.insert(&course.task_of(*test));
  Receipt& receipt = submission.receipt;
  for (const Task* task : tasks) {
    for (const std::string& file : task->files) {
      const auto handed = submission.files.find("labs/" + course.lab_of(*task).folder + "/" + file);
      if (handed == submission.files.end()) continue;
      if (!is_given_reference(course, *task, file, handed->second)) continue;
      receipt.notes.push_back(say("syllabus.given-back", receipt.taken[handed->first], task->id));
      if (receipt.problem.empty()) receipt.problem = "given";
    }
  }
}

}  // namespace grader
