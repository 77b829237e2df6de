// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/git.hpp>
#include <grader/course/manifest.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/class_data.hpp>
#include <grader/engine/handout/course_files.hpp>

#include <algorithm>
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
      R"(|CMakeLists\.txt|CMakePresets\.json|environment\.yml)$)");
  return place.occurs_in(path);
}

}  // namespace

CourseFiles course_files(const fs::path& root) {
  static const Pattern built_from(
      R"(labs/[^/]+/((tests|include|given|server|apps|bench)/.*|lab\.json|(README|hints)\.md))"
      R"(|(grader/(hidden|testkit)|solutions)/.*)");
  // labs/NN/src is ignored, because starters are derived from the solutions.
  static const Pattern of_no_use(R"(^labs/[^/]+/src/|/[.#]|(~|\.(bak|orig|rej|swp|o))$)");
  const auto tracked = tracked_files(root);
  if (!tracked) throw UsageError(say("handout.no-history"));
  std::set<std::string> all(tracked->begin(), tracked->end());
  CourseFiles files;
  for (const char* folder : {"docs", "grader/hidden", "grader/testkit", "labs", "solutions"}) {
    for (const fs::path& file : files_under(root / folder)) {
      const std::string path = file.lexically_relative(root).generic_string();
      if (all.contains(path) || of_no_use.occurs_in(path)) continue;
      (built_from.matches(path) ? files.added : files.left_out).push_back(path);
    }
  }
  all.insert(files.added.begin(), files.added.end());
  std::erase_if(all, [&](const std::string& path) {
    return path.starts_with(teacher_folder) || path == syllabus_file ||
           !fs::is_regular_file(fs::symlink_status(root / path));
  });
  const std::set<std::string> of_class = class_data_among(root, all);
  files.of_class.assign(of_class.begin(), of_class.end());
  std::erase_if(files.added, [&](const std::string& path) { return of_class.contains(path); });
  const std::vector<std::string> added_to_git = changed_by_teacher(root, "A");
  for (const std::string& path : all) {
    if (of_class.contains(path)) continue;
    files.all.push_back(path);
    if (!is_in_place_of_course(path) || std::ranges::count(added_to_git, path) > 0)
      files.own.push_back(path);
  }
  return files;
}

}  // namespace grader
