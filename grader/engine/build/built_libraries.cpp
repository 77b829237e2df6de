// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/original_course.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/built_libraries.hpp>

#include <algorithm>
#include <utility>

namespace grader {
namespace fs = std::filesystem;

BuiltLibraries::BuiltLibraries(const Course& course, const std::vector<WantedTest>& tests,
                               const TestBuild& options)
    : course_(course),
      tests_(tests),
      sanitize_(options.sanitize),
      record_(build_folder(course.root, options.sanitize) / "libraries") {
  if (options.given_files == nullptr ||
      std::ranges::count(tests, Code::solutions_on_solutions, &WantedTest::code) > 0)
    return;
  FileStates& files = *options.given_files;
  for (const char* part : {"CMakeLists.txt", "grader/cmake", "grader/testkit"})
    sources_ += files.of(course.root / part);
  for (const Lab& lab : course.labs)
    sources_ += files.of(course.root / "labs" / lab.folder / "include");
  if (!files.are_settled()) sources_.clear();
}

std::vector<Recipe> BuiltLibraries::recipes() const {
  std::set<std::pair<const Lab*, Flavour>> seen;
  std::vector<Recipe> all;
  for (const WantedTest& wanted : tests_) {
    const Lab& lab = course_.lab_of(course_.task_of(*wanted.test));
    if (seen.emplace(&lab, wanted.test->flavour).second)
      all.push_back(read_recipe(course_.root, sanitize_, lab, Tree::labs, wanted.test->flavour));
  }
  return all;
}

// The digest also changes when the folder is reconfigured, or the compiler or Catch2 is upgraded.
std::string BuiltLibraries::state_with(const Recipe& recipe) const {
  FileStates files;
  Sha256 hash;
  hash.add(sources_);
  hash.add(files.of(record_.parent_path() / "compile_commands.json"));
  hash.add(files.of(recipe.compile.arguments.front()));
  for (const char* header : {"catch.hpp", "catch_all.hpp"})
    hash.add(files.of(fs::path("/usr/include/catch2") / header));
  return hash.hex();
}

std::set<std::string> BuiltLibraries::targets_built_at(const std::string& state) const {
  if (!has_content(record_)) return {};
  const std::vector<std::string> lines = lines_of(read_text(record_));
  if (lines.front() != state) return {};
  return {lines.begin() + 1, lines.end()};
}

bool BuiltLibraries::are_current() const {
  if (!lender_of(course_.root).empty()) return true;
  if (sources_.empty() || !has_content(record_)) return false;
  std::vector<Recipe> all;
  try {
    all = recipes();
  } catch (const CourseError&) {  // the folder has to be configured again
    return false;
  }
  const std::set<std::string> built = targets_built_at(state_with(all.front()));
  const auto is_built = [&](const std::string& target) { return built.contains(target); };
  const auto is_there = [](const std::string& word) {
    return !word.starts_with('/') || has_content(word);
  };
  return std::ranges::all_of(all, [&](const Recipe& recipe) {
    return std::ranges::all_of(recipe.targets, is_built) &&
           std::ranges::all_of(recipe.link, is_there);
  });
}

void BuiltLibraries::note(std::set<std::string> targets) const {
  if (sources_.empty() || targets.empty()) return;
  std::string text = state_with(recipes().front());
  targets.merge(targets_built_at(text));
  for (const std::string& target : targets) text += "\n" + target;
  write_text(record_, text + "\n");
}

}  // namespace grader
