// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/encoding.hpp>
#include <grader/course/starters/added_files.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/os/toolchain.hpp>

#include <algorithm>
#include <cctype>
#include <map>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr std::size_t added_name_bytes_max = 200;

bool is_file_at(const fs::path& path) {
  std::error_code absent;
  return fs::is_regular_file(path, absent);
}

std::vector<fs::path> folders_in(const fs::path& folder) {
  std::vector<fs::path> found;
  std::error_code absent;
  for (const auto& entry : fs::directory_iterator(folder, absent)) found.push_back(entry.path());
  return found;
}

// The folders in which GCC and clang look for system headers, for any version and processor.
std::vector<fs::path> system_include_folders() {
  std::vector<fs::path> folders = {"/usr/local/include", "/usr/include"};
  for (const fs::path& folder : folders_in("/usr/include"))
    if (has(folder.filename().string(), "-linux-")) folders.push_back(folder);
  for (const fs::path& folder : std::vector(folders))
    for (const fs::path& version : folders_in(folder / "c++")) folders.push_back(version);
  for (const fs::path& target : folders_in("/usr/lib/gcc"))
    for (const fs::path& version : folders_in(target)) folders.push_back(version / "include");
  const fs::path prefix = os::toolchain_prefix();  // as conda lays it out
  folders.push_back(prefix / "include");
  for (const fs::path& target : folders_in(prefix / "lib/gcc")) {
    folders.push_back(prefix / target.filename() / "sysroot/usr/include");
    for (const fs::path& version : folders_in(target))
      folders.insert(folders.end(), {version / "include", version / "include/c++"});
  }
  return folders;
}

bool is_header_of_lab(const Course& course, const Lab& lab, const std::string& name) {
  for (const Task& task : lab.tasks)
    if (std::find(task.files.begin(), task.files.end(), "src/" + name) != task.files.end())
      return true;
  const fs::path folder = course.root / "labs" / lab.folder;
  if (is_file_at(folder / "include" / name)) return true;
  return name.starts_with("server/") && is_file_at(folder / name);
}

// Is the name short, and free of special characters and of parts such as ".."? Names that end in
// .gch or .pch are refused too: a compiler loads such files as precompiled headers, and the checks
// on a submission's sources cannot read that binary format.
bool is_harmless_name(const std::string& name) {
  const auto is_harmless = [](unsigned char c) {
    return c >= 0x80 || std::isalnum(c) != 0 || has("_-./ +(),=@~", std::string(1, char(c)));
  };
  return name.size() <= added_name_bytes_max &&
         std::all_of(name.begin(), name.end(), is_harmless) && !has(name + "/", ".gch/") &&
         !has(name + "/", ".pch/") && !has(name, "//") && !has(name + "/", "/./") &&
         !has(name + "/", "/../");
}

std::string_view without_leading(std::string_view text, std::string_view letters) {
  return text.substr(std::min(text.find_first_not_of(letters), text.size()));
}

// Returns `roots`, and all files in the lab's src/ that they include, directly or indirectly.
// `roots` are relative to `folder`. `folder` and the results are relative to the course's root.
std::vector<std::string> with_included(const Course& course, const fs::path& folder,
                                       const std::vector<std::string>& roots) {
  const std::string src = (folder / "src/").string();
  std::vector<std::string> used;
  std::map<std::string, bool> is_there;
  const auto use = [&](const fs::path& path) {
    const std::string file = path.lexically_normal();
    const auto [at, is_new] = is_there.try_emplace(file, false);
    if (!is_new) return at->second;
    at->second = file.starts_with(src) && is_file_at(course.root / file);
    if (at->second) used.push_back(file);
    return at->second;
  };
  for (const std::string& file : roots) use(folder / file);
  for (std::size_t read = 0; read < used.size(); ++read) {
    const fs::path file = used[read];
    for (const auto& [name, is_quoted] : included_names(read_text(course.root / file)))
      if (!is_quoted || !use(file.parent_path() / name)) use(src + name);
  }
  return used;
}

}  // namespace

std::vector<IncludedName> included_names(std::string_view text) {
  static constexpr std::string_view directive = "include";
  std::vector<IncludedName> names;
  for (const std::string& whole : lines_of(without_utf8_mark(text))) {
    std::string_view line = without_leading(whole, " \t");
    if (!line.starts_with('#')) continue;
    line = without_leading(line.substr(1), " \t");
    if (!line.starts_with(directive)) continue;
    line = without_leading(line.substr(directive.size()), " \t");
    if (!line.starts_with('"') && !line.starts_with('<')) continue;
    const bool is_quoted = line.front() == '"';
    const std::size_t end = line.find(is_quoted ? '"' : '>', 1);
    if (end == std::string_view::npos || end == 1 || line[1] == '/') continue;
    names.push_back({std::string(line.substr(1, end - 1)), is_quoted});
  }
  return names;
}

bool is_foreign_header(const Course& course, const Lab& lab, const std::string& name) {
  static const std::vector<fs::path> of_system = system_include_folders();
  for (const Lab& earlier : course.labs)
    if (earlier.id <= lab.id && is_header_of_lab(course, earlier, name)) return true;
  return is_file_at(course.root / "grader/testkit/include" / name) ||
         std::any_of(of_system.begin(), of_system.end(),
                     [&](const fs::path& folder) { return is_file_at(folder / name); });
}

std::string trouble_with_added(const Course& course, const Lab& lab, const std::string& place) {
  static constexpr std::string_view src = "/src/";
  if (!is_harmless_name(place)) return say("intake.odd-name", place);
  const std::string name = place.substr(place.find(src) + src.size());
  return is_foreign_header(course, lab, name) ? say("intake.hides", place) : "";
}

std::set<std::string> files_in_use(const Course& course, const Lab& lab, Tree tree) {
  const fs::path folder = fs::path(to_string(tree)) / lab.folder;
  std::vector<std::string> roots;
  for (const Task& task : lab.tasks)
    roots.insert(roots.end(), task.files.begin(), task.files.end());
  for (const fs::path& file : files_under(course.root / folder / "src"))
    if (file.extension() == ".cpp" && !file.filename().string().starts_with('.'))
      roots.push_back(file.lexically_relative(course.root / folder));
  const std::vector<std::string> used = with_included(course, folder, roots);
  return {used.begin(), used.end()};
}

std::vector<std::string> files_reached(const Course& course, const Task& task, Tree tree) {
  return with_included(course, fs::path(to_string(tree)) / course.lab_of(task).folder, task.files);
}

}  // namespace grader
