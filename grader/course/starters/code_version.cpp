// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/parts.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/starters/added_files.hpp>
#include <grader/course/starters/code_version.hpp>
#include <grader/course/text.hpp>

#include <algorithm>
#include <optional>
#include <vector>

namespace grader {
namespace fs = std::filesystem;
namespace {

std::optional<std::string> text_if_readable(const fs::path& file) {
  std::error_code absent;
  if (!fs::is_regular_file(file, absent)) return std::nullopt;
  try {
    return read_text(file);
  } catch (const CourseError&) {
    return std::nullopt;
  }
}

CodePaths linked_sources_in(const fs::path& root, const std::string& folder) {
  CodePaths sources;
  std::error_code error;
  for (fs::recursive_directory_iterator at(root / folder, error), end; !error && at != end;
       at.increment(error))
    if (at->path().extension() == ".cpp" && !at->path().filename().string().starts_with('.'))
      sources.insert(at->path().lexically_relative(root).string());
  return sources;
}

std::string digest_at(const fs::path& root, const std::string& path) {
  Sha256 hash;
  if (path.ends_with('/')) {
    for (const std::string& source : linked_sources_in(root, path)) hash.add(source + "\n");
  } else if (const auto text = text_if_readable(root / path)) {
    hash.add("file " + *text);
  }
  return hash.hex();
}

// Follows #include lines through the src/ folders of a task's lab and of the earlier labs.
class IncludeWalk {
 public:
  IncludeWalk(const Course& course, const Task& task) : root_(course.root) {
    const Lab& own = course.lab_of(task);
    for (const Lab& lab : course.labs) {
      if (lab.id > own.id) break;
      folders_.insert(folders_.begin(), "labs/" + lab.folder + "/src/");
      if (!has_solutions(course, lab) || (task.uses.empty() && !task.is_project)) continue;
      for (const Task& other : lab.tasks) {
        if (std::ranges::count(task.also_tests, other.id) > 0) continue;
        for (const std::string& file : other.files)
          replaceable_.insert("labs/" + lab.folder + "/" + file);
      }
    }
    add_files_of(course, task);
    for (const std::string& id : task.uses)  // given headers may include them for the task
      if (const Task& used = *course.task(id); !has_solutions(course, course.lab_of(used)))
        add_files_of(course, used);
    for (const std::string& folder : folders_) {
      paths_.insert(folder);
      for (const std::string& source : linked_sources_in(root_, folder)) add(source);
    }
  }

  CodePaths walk() {
    while (!unread_.empty()) {
      const fs::path file = unread_.back();
      unread_.pop_back();
      const std::string text = text_if_readable(root_ / file).value_or("");
      for (const IncludedName& included : included_names(text)) follow(file, included);
    }
    return paths_;
  }

 private:
  void add(const std::string& path) {
    if (paths_.insert(path).second) unread_.push_back(path);
  }

  void add_files_of(const Course& course, const Task& task) {
    for (const std::string& file : task.files)
      add("labs/" + course.lab_of(task).folder + "/" + file);
  }

  void follow(const fs::path& from, const IncludedName& included) {
    std::vector<std::string> places;
    if (included.is_quoted)
      places.push_back((from.parent_path() / included.name).lexically_normal().string());
    for (const std::string& folder : folders_)
      places.push_back(fs::path(folder + included.name).lexically_normal().string());
    for (const std::string& place : places) {
      std::error_code absent;
      if (!fs::is_regular_file(root_ / place, absent)) continue;
      if (!replaceable_.contains(place)) add(place);
      return;
    }
    // It is a header of the system or the course, or one that the learner has yet to write.
    paths_.insert(places.begin(), places.begin() + (included.is_quoted ? 2 : 1));
  }

  fs::path root_;
  std::vector<std::string> folders_;  // the task's own lab comes first
  CodePaths replaceable_;
  CodePaths paths_;
  std::vector<std::string> unread_;
};

}  // namespace

CodePaths code_paths(const Course& course, const Task& task) {
  return IncludeWalk(course, task).walk();
}

std::string code_version(const Course& course, const Task& task) {
  return CodeVersions(course.root).of(code_paths(course, task));
}

CodePaths paths_in(const std::string& version) {
  const std::vector<std::string> lines = lines_of(version);
  return lines.empty() ? CodePaths() : CodePaths(lines.begin() + 1, lines.end());
}

std::string CodeVersions::of(const CodePaths& paths) {
  Sha256 hash;
  std::string lines;
  for (const std::string& path : paths) {
    const auto [known, is_new] = digests_.try_emplace(path);
    if (is_new) known->second = digest_at(root_, path);
    hash.add(known->second);
    lines += "\n" + path;
  }
  hash.add(lines);
  return hash.hex() + lines;
}

}  // namespace grader
