// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/git.hpp>
#include <grader/course/manifest.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/class_data.hpp>
#include <grader/engine/handout/course_files.hpp>
#include <grader/engine/handout/own_files.hpp>

#include <set>

namespace grader {
namespace fs = std::filesystem;

namespace {

// Is this one of the course's own top-level files, or inside one of its folders? Any other file
// must have been added by the teacher. This check is needed for a course that was downloaded as a
// zip, where git's history does not show which files the teacher added.
bool is_in_place_of_course(const std::string& path) {
  static const Pattern place(
      R"(^(docs|grader|labs|solutions|\.(ci|devcontainer|github|vscode))/)"
      R"(|^(\.(clang-format|clang-tidy|clangd|editorconfig|gitattributes|gitignore|ignore))"
      R"(|grade|test)"
      R"(|(AGENTS|CHANGELOG|CONTRIBUTING|README|README\.zh-CN)\.md|LICENSE|Containerfile)"
      R"(|CMakeLists\.txt|CMakePresets\.json)$)");
  return place.occurs_in(path);
}

// An untracked file is considered only in the folders that can hold a part of a lab.
std::set<std::string> untracked_files(const fs::path& root, const std::set<std::string>& tracked) {
  // labs/NN/src is ignored, because starters are derived from the solutions.
  static const Pattern of_no_use(R"(^labs/[^/]+/src/|/[.#]|(~|\.(bak|orig|rej|swp|o|pyc))$)");
  std::set<std::string> untracked;
  for (const char* folder : {"docs", "grader/hidden", "grader/testkit", "labs", "solutions"}) {
    for (const fs::path& file : files_under(root / folder)) {
      const std::string path = file.lexically_relative(root).generic_string();
      if (!tracked.contains(path) && !of_no_use.occurs_in(path)) untracked.insert(path);
    }
  }
  return untracked;
}

}  // namespace

CourseFiles course_files(const Course& course) {
  const fs::path& root = course.root;
  const auto tracked = tracked_files(root);
  if (!tracked) throw UsageError(say("handout.no-history"));
  std::set<std::string> all(tracked->begin(), tracked->end());
  const std::set<std::string> untracked = untracked_files(root, all);
  all.insert(untracked.begin(), untracked.end());
  std::erase_if(all, [&](const std::string& path) {
    return path.starts_with(teacher_folder) || path == syllabus_file ||
           !fs::is_regular_file(fs::symlink_status(root / path));
  });
  std::set<std::string> added = untracked;
  for (const std::string& path : changed_by_teacher(root, "A")) added.insert(path);
  for (const std::string& path : all)
    if (!is_in_place_of_course(path)) added.insert(path);
  const std::set<std::string> unneeded = unneeded_files(course, all, added);
  std::set<std::string> examined = all;
  std::erase_if(examined, [&](const std::string& path) {
    return untracked.contains(path) && unneeded.contains(path);
  });
  const std::set<std::string> of_class = class_data_among(root, examined);
  CourseFiles files;
  for (const std::string& path : all) {
    if (of_class.contains(path)) {
      files.of_class.push_back(path);
    } else if (unneeded.contains(path)) {
      files.left_out.push_back(path);
    } else {
      files.all.push_back(path);
      if (added.contains(path)) files.needed.push_back(path);
    }
  }
  return files;
}

}  // namespace grader
