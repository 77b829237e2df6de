// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/git.hpp>
#include <grader/course/starters/added_files.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/handout/own_files.hpp>
#include <grader/engine/submission/written_file.hpp>

#include <algorithm>

namespace grader {
namespace {

using CoursePaths = std::set<std::string>;

bool is_in_built_folder(const std::string& path) {
  static const Pattern folder(
      R"(^(labs/[^/]+/(tests|include|given|server|apps|bench|aliases|adapters))"
      R"(|grader|solutions)/)");
  return folder.occurs_in(path);
}

// Does the build or the grader find this file by its place alone?
bool is_found_by_place(const std::string& path) {
  static const Pattern place(
      R"(labs/[^/]+/((lab|zh)\.json|src/.*|(tests|given|server|apps|bench)/.*\.(cpp|cmake)))"
      R"(|(solutions|grader/hidden)/.*|grader/.*\.(cpp|hpp|cmake|sh|json|js|css))");
  return place.matches(path);
}

// Is this a file that only people read, and that they find through a link?
bool needs_link(const std::string& path) {
  const bool is_for_people = is_document(path) || is_picture(path);
  if (path.starts_with("docs/")) return is_for_people || !path.starts_with("docs/pictures/");
  if (!path.starts_with("labs/") || is_found_by_place(path)) return false;
  const bool may_be_data = path.ends_with(".txt") || path.ends_with(".html");
  return !is_in_built_folder(path) || (is_for_people && !may_be_data);
}

// The pages that a lab's manifest or folder brings with it.
CoursePaths pages_of_labs(const Course& course) {
  CoursePaths pages;
  for (const Lab& lab : course.labs) {
    pages.insert({"labs/" + lab.folder + "/README.md", "labs/" + lab.folder + "/hints.md"});
    for (const Task& task : lab.tasks) pages.insert(task.chapter.substr(0, task.chapter.find('#')));
  }
  return pages;
}

// Returns `pages`, and the files of `among` that they link to, directly or indirectly.
CoursePaths with_linked_files(const Course& course, CoursePaths pages, const CoursePaths& among) {
  std::erase_if(pages, [&](const std::string& page) { return !among.contains(page); });
  std::vector<std::string> waiting(pages.begin(), pages.end());
  while (!waiting.empty()) {
    const std::filesystem::path page = waiting.back();
    waiting.pop_back();
    if (page.extension() != ".md") continue;
    const std::string text = read_text(course.root / page);
    for (std::size_t at = text.find("]("); at != std::string::npos; at = text.find("](", at + 1)) {
      const std::string link = text.substr(at + 2, text.find_first_of(")#\n", at) - at - 2);
      const std::filesystem::path target = page.parent_path() / link;
      for (const std::filesystem::path& meant : {target, target / "README.md"})
        if (const std::string path = meant.lexically_normal().generic_string();
            among.contains(path) && pages.insert(path).second)
          waiting.push_back(path);
    }
  }
  return pages;
}

// Any C++ file may include a header. A test names its data in quotes, perhaps without the ending.
bool is_used_by_code(const Course& course, const std::string& path, const CoursePaths& all,
                     const CoursePaths& changed) {
  static const Pattern code(R"(\.(cpp|hpp|h|inl|cmake)$)");
  const std::filesystem::path file = path;
  const bool is_code = code.occurs_in(path);
  return std::ranges::any_of(is_code ? all : changed, [&](const std::string& user) {
    if (user == path || !all.contains(user) || !is_in_built_folder(user) || !code.occurs_in(user))
      return false;
    const std::string text = read_text(course.root / user);
    for (const char* before : {"\"", "<", "/"})
      if (has(text, before + file.filename().string())) return true;
    return !is_code && has(text, "\"" + file.stem().string() + "\"");
  });
}

// The lab in one of whose built folders this source lies; null if it is no such source.
const Lab* lab_of_source(const Course& course, const std::string& path) {
  static const Pattern source(R"(labs/[^/]+/(tests|given|server|apps|bench)/.*\.(cpp|cmake))");
  if (!source.matches(path)) return nullptr;
  for (const Lab& lab : course.labs)
    if (path.starts_with("labs/" + lab.folder + "/")) return &lab;
  return nullptr;
}

// The build would compile any source in a lab's folders, even an exam's answer that was only saved
// there. So a teacher's source counts as a part of the lab only if another of their edits says so.
bool is_declared(const Course& course, const Lab& lab, const std::string& path,
                 const CoursePaths& own, const CoursePaths& changed) {
  const std::string folder = "labs/" + lab.folder + "/";
  if (own.contains(folder + "lab.json")) return true;
  if (path.starts_with(folder + "bench/") && changed.contains(folder + "bench/rows.json"))
    return true;
  for (const LabProgram& program : lab.programs)
    if (const std::string app = folder + "apps/" + program.name + "/";
        path.starts_with(app) && own.contains(app + "main.cpp"))
      return true;
  const std::string text = read_text(course.root / path);
  for (const auto& test : lab.tests)
    if (has(text, "[" + test.id + "]")) return true;
  const std::vector<IncludedName> included = included_names(text);  // first its own header
  return !included.empty() && std::ranges::any_of(changed, [&](const std::string& header) {
    return header.ends_with("/" + included.front().name) && !has(header, "/src/");
  });
}

}  // namespace

std::set<std::string> unneeded_files(const Course& course, const std::set<std::string>& all,
                                     const std::set<std::string>& added) {
  static const Pattern entry_page(R"([^/]+\.md|docs/(student|decisions/\d{4}-[^/]*)\.md)");
  CoursePaths own;
  CoursePaths of_course;
  CoursePaths entries = pages_of_labs(course);
  for (const std::string& path : all) {
    (added.contains(path) ? own : of_course).insert(path);
    if (entry_page.matches(path)) entries.insert(path);
  }
  CoursePaths linked = with_linked_files(course, entries, of_course);
  linked.merge(with_linked_files(course, pages_of_labs(course), own));
  CoursePaths changed = own;
  for (const std::string& path : changed_by_teacher(course.root, "M")) changed.insert(path);

  const auto is_needed = [&](const std::string& path) {
    if (needs_link(path)) return linked.contains(path);
    if (!own.contains(path)) return true;
    if (const Lab* const lab = lab_of_source(course, path))
      return is_declared(course, *lab, path, own, changed);
    return is_found_by_place(path) ||
           (is_in_built_folder(path) && is_used_by_code(course, path, all, changed));
  };
  CoursePaths unneeded = all;
  std::erase_if(unneeded, is_needed);
  return unneeded;
}

}  // namespace grader
