// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/starters/starter_files.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/bench/learner_copy.hpp>

#include <chrono>

namespace grader {
namespace fs = std::filesystem;
namespace {

fs::path lock_file_beside(const fs::path& copy) {
  fs::create_directories(copy.parent_path());
  return copy.parent_path() / "lock";
}

void copy_given_files(const Course& course, const fs::path& target) {
  fs::create_directories(target);
  for (const char* name :
       {"grade", "CMakeLists.txt", "CMakePresets.json", "LICENSE", "docs", "grader", "solutions"})
    if (fs::exists(course.root / name))
      fs::copy(course.root / name, target / name, fs::copy_options::recursive);
  for (const Lab& lab : course.labs) {
    const fs::path folder = target / "labs" / lab.folder;
    fs::create_directories(folder);
    for (const auto& entry : fs::directory_iterator(course.root / "labs" / lab.folder))
      if (entry.path().filename() != "src")
        fs::copy(entry.path(), folder / entry.path().filename(), fs::copy_options::recursive);
  }
}

}  // namespace

// Edit numbers start from the current time, so that they also differ from those of earlier runs.
LearnerCopy::LearnerCopy(const Course& course)
    : course_(course),
      root_(course.root / "build/waits/course"),
      lock_(lock_file_beside(root_)),
      last_edit_(std::chrono::system_clock::now().time_since_epoch().count()) {
  fs::remove_all(root_);
  copy_given_files(course, root_);
  for (const Lab& lab : course.labs)
    for (const Starter& starter : derive_starters(course.root, lab))
      write_text(root_ / starter.path, starter.text);
}

LearnerCopy::~LearnerCopy() {
  std::error_code ignored;
  fs::remove_all(root_, ignored);
}

void LearnerCopy::solve(const Task& task) {
  if (!solved_.contains(task.id)) write_solution(task, "");
}

// Edits every file of the task, because a test includes only some of them, and editing just one
// might recompile nothing. The edit adds code, because a cache that looks at the preprocessor's
// output would not notice a new comment.
void LearnerCopy::edit(const Task& task) {
  write_solution(task, "\nstatic_assert(" + std::to_string(++last_edit_) + " != 0);\n");
}

void LearnerCopy::write_solution(const Task& task, const std::string& addition) {
  const std::string& lab = course_.lab_of(task).folder;
  for (const std::string& file : task.files) {
    const bool is_comment = is_data_file(file) && !addition.empty();
    write_text(root_ / "labs" / lab / file,
               read_text(root_ / "solutions" / lab / file) +
                   (is_comment ? "// " + std::to_string(last_edit_) + "\n" : addition));
  }
  solved_.insert(task.id);
}

}  // namespace grader
