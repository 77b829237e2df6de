// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/starters/starter_files.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/pristine.hpp>
#include <grader/engine/submission/source_text.hpp>
#include <grader/report/told.hpp>

#include <algorithm>
#include <set>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr const char* mirrored_folders[] = {"labs", "solutions", "grader"};
constexpr const char* mirrored_files[] = {"CMakeLists.txt", "CMakePresets.json", "grade"};

class Mirror {
 public:
  Mirror(fs::path root, fs::path to) : root_(std::move(root)), to_(std::move(to)) {}

  void put(const std::string& path, const std::string& text) {
    const fs::path file = to_ / path;
    if (!fs::exists(file) || read_text(file) != text) write_text(file, text);
    kept_.insert(path);
  }
  void copy(const std::string& path) { put(path, read_text(root_ / path)); }

  // The others go first: one submission may have a file where the last had a folder.
  void put_learners(const Texts& learners) {
    std::error_code ignored;
    for (const auto& lab : fs::directory_iterator(to_ / "labs", ignored))
      remove_but(lab.path() / "src", learners);
    for (const auto& [path, text] : learners) put(path, text);
  }

  void remove_others() const {
    for (const char* folder : {"labs", "solutions", "grader", names_of_hidden_tests})
      for (const fs::path& file : files_under(to_ / folder))
        if (!kept_.contains(file.lexically_relative(to_).generic_string())) fs::remove(file);
  }

 private:
  void remove_but(const fs::path& path, const Texts& kept) const {
    std::error_code in_use;
    for (const auto& inner : fs::directory_iterator(path, in_use)) remove_but(inner.path(), kept);
    if (fs::is_directory(path) || !kept.contains(path.lexically_relative(to_).generic_string()))
      fs::remove(path, in_use);
  }

  const fs::path root_;
  const fs::path to_;
  std::set<std::string> kept_;
};

}  // namespace

void mirror_course(const fs::path& root, const fs::path& to, const Texts* learners,
                   const Texts& private_tests) {
  static constexpr std::string_view hidden = "grader/hidden/";
  Mirror mirror(root, to);
  for (const char* folder : mirrored_folders) {
    for (const fs::path& file : files_under(root / folder)) {
      const std::string path = file.lexically_relative(root).generic_string();
      if (learners != nullptr && is_learners_file(path)) continue;
      mirror.copy(path);
      if (path.starts_with(hidden))
        mirror.put(names_of_hidden_tests + ("/" + path.substr(hidden.size())), "");
    }
  }
  for (const auto& [path, text] : private_tests) {
    mirror.put(path, text);
    mirror.put(names_of_hidden_tests + ("/" + path.substr(hidden.size())), "");
  }
  for (const char* file : mirrored_files)
    if (fs::exists(root / file)) mirror.copy(file);
  if (learners != nullptr) mirror.put_learners(*learners);
  mirror.remove_others();
}

Texts over_starters(const Course& course, Texts files) {
  for (const Lab& lab : course.labs)
    for (Starter& starter : derive_starters(course.root, lab))
      files.emplace(starter.path, std::move(starter.text));  // leaves the learner's as they are
  return files;
}

bool is_begun(const Course& course, const Task& task, const Texts& files, const Texts& starters) {
  return std::ranges::any_of(task.files, [&](const std::string& file) {
    const std::string place = "labs/" + course.lab_of(task).folder + "/" + file;
    return files.contains(place) && starters.contains(place) &&
           !is_same_code(as_source(files.at(place)), starters.at(place));
  });
}

void put_learners(const fs::path& to, const Texts& learners) {
  Mirror({}, to).put_learners(learners);
}

Course lay_out(const Course& course, const Submission& submission, const fs::path& to) {
  const Texts learners = over_starters(course, submission.files);
  mirror_course(course.root, to, &learners);
  return load_course(to);
}

}  // namespace grader
