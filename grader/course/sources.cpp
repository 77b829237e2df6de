// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/sources.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>

#include <algorithm>

namespace grader {

namespace {

namespace fs = std::filesystem;

// Title and tag may stand on two lines, where clang-format broke a long one; a literal that was
// split in two is joined first.
std::string join_literals(const std::string& text) {
  static const Pattern split(R"re("\s*\n\s*")re");
  std::string joined = text;
  while (const auto found = split.find(joined)) joined.erase(found->position, (*found)[0].size());
  return joined;
}

void scan_case(const std::string& text, std::size_t at, SourceTest test,
               std::vector<SourceTest>& tests) {
  static const Pattern head(
      R"re(^TEST_CASE\(\s*"((?:[^"\\]|\\.)*)"\s*,\s*"\[([^\]"]*)\][^"]*"\s*\))re");
  const std::string rest = join_literals(text.substr(at, 600));
  const auto found = head.find(rest);
  if (!found) return;
  const std::string& name = (*found)[1];
  const std::size_t space = name.find(' ');
  test.prefix = name.substr(0, space);
  test.title = space == std::string::npos ? "" : name.substr(space + 1);
  test.id = (*found)[2];
  test.line =
      1 + static_cast<int>(std::count(text.begin(), text.begin() + static_cast<long>(at), '\n'));
  tests.push_back(std::move(test));
}

Flavour flavour_of(const fs::path& folder) {
  for (const Flavour flavour :
       {Flavour::threads, Flavour::explore, Flavour::sim, Flavour::compile, Flavour::process})
    if (folder.filename() == to_string(flavour)) return flavour;
  return Flavour::plain;
}

void scan_file(const fs::path& root, const fs::path& file, const SourceTest& common,
               std::vector<SourceTest>& tests) {
  SourceTest test = common;
  test.file = file.lexically_relative(root).generic_string();
  test.flavour = flavour_of(file.parent_path());
  for (SourceTest& found : tests_in_text(read_text(file), test)) tests.push_back(std::move(found));
}

void scan_folder(const fs::path& root, const fs::path& folder, const std::string& task,
                 bool is_hidden, std::vector<SourceTest>& tests) {
  for (const fs::path& file : files_under(folder / task)) {
    if (file.extension() != ".cpp") continue;
    SourceTest common;
    common.is_hidden = is_hidden;
    common.task = (*file.lexically_relative(folder).begin()).string();
    scan_file(root, file, common, tests);
  }
}

// An empty `task` stands for all.
void scan_lab(const fs::path& root, const Lab& lab, const std::string& task,
              std::vector<SourceTest>& tests) {
  scan_folder(root, root / "labs" / lab.folder / "tests", task, false, tests);
  scan_folder(root, root / "grader/hidden" / lab.folder, task, true, tests);
  for (const Test& test : lab.tests)
    if (test.is_own() && (task.empty() || test.task == task))
      tests.push_back({test.id, test.own.title, test.id, test.own.file, test.own.line, test.task,
                       false, test.flavour});
}

}  // namespace

const SourceTest* SourceTests::find(std::string_view id) const {
  const auto found = std::find_if(tests.begin(), tests.end(),
                                  [&](const SourceTest& test) { return test.id == id; });
  return found == tests.end() ? nullptr : &*found;
}

std::vector<SourceTest> tests_in_text(const std::string& text, const SourceTest& common) {
  std::vector<SourceTest> tests;
  for (std::size_t at = text.find("TEST_CASE("); at != std::string::npos;
       at = text.find("TEST_CASE(", at + 1)) {
    if (at == 0 || text[at - 1] == '\n') scan_case(text, at, common, tests);
  }
  return tests;
}

SourceTests scan_tests(const fs::path& root, const std::vector<Lab>& labs) {
  SourceTests result;
  for (const Lab& lab : labs) scan_lab(root, lab, "", result.tests);
  return result;
}

SourceTests scan_task_tests(const Course& course, const Task& task) {
  SourceTests result;
  scan_lab(course.root, course.lab_of(task), task.id, result.tests);
  return result;
}

bool is_source(const fs::path& file) {
  const std::string kind = file.extension().string();
  return kind == ".hpp" || kind == ".cpp" || kind == ".h" || kind == ".cc" || kind == ".ipp";
}

}  // namespace grader
