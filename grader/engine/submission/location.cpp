// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/submission/location.hpp>

#include <algorithm>
#include <vector>

namespace grader {
namespace fs = std::filesystem;
namespace {

const Lab* lab_in_folder(const Course& course, const std::string& folder) {
  for (const Lab& lab : course.labs)
    if (lab.folder == folder) return &lab;
  return nullptr;
}

// Is this path one of the course's own? `rest` begins with `folder`. The folder's name alone is not
// enough, because a learner's own folder may also be called "solutions" or "tests".
bool is_of_course(const Course& course, const std::string& folder, const std::string& rest) {
  const std::string below = rest.substr(folder.size() + 1);
  const std::string next = below.substr(0, below.find('/'));
  const bool is_deep = next != below;
  std::error_code absent;
  if (folder == "solutions" || folder == "starters") return lab_in_folder(course, next) != nullptr;
  if (folder == "grader")
    return is_deep && next != "labs" && next != "src" && next != "patina" &&
           lab_in_folder(course, next) == nullptr;
  if (folder == "my_tests") return true;
  if (folder == "docs") return fs::exists(course.root / rest, absent);
  if (const Lab* const lab = lab_in_folder(course, folder))
    return fs::is_directory(course.root / "labs" / lab->folder / next, absent) && next != "src";
  return has(" include tests given server apps bench ", " " + folder + " ") &&
         std::any_of(course.labs.begin(), course.labs.end(), [&](const Lab& lab) {
           return fs::exists(course.root / "labs" / lab.folder / rest, absent);
         });
}

}  // namespace

Location locate(const Course& course, std::string_view name) {
  Location location;
  std::string& path = location.path = name;
  std::replace(path.begin(), path.end(), '\\', '/');  // some Windows zip tools write backslashes
  path = fs::path(path).lexically_normal().generic_string();
  location.is_foreign = has("/" + path, "/._") || has("/" + path, "/.DS_Store");
  for (std::size_t at = 0, end = 0; (end = path.find('/', at)) != std::string::npos; at = end + 1) {
    const std::string folder = path.substr(at, end - at);
    const std::string rest = path.substr(at);
    location.lab = rest.starts_with(folder + "/src/") ? lab_in_folder(course, folder) : nullptr;
    if (location.lab != nullptr) {
      location.place = "labs/" + rest;
      break;
    }
    location.is_foreign = location.is_foreign || folder.starts_with('.') || folder == "build" ||
                          folder == "__MACOSX" || is_of_course(course, folder, rest);
  }
  return location;
}

}  // namespace grader
