// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/dependencies.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace grader {
namespace fs = std::filesystem;
namespace {

class Dependencies {
 public:
  Dependencies(const Course& course, const Lab& lab) : course_(course), lab_(lab) {
    for (const Lab& earlier : course.labs) {
      if (earlier.id > lab.id) break;
      add("labs/" + earlier.folder + "/include");
      add("solutions/" + earlier.folder);
    }
    for (const char* part : {"grader/testkit", "grader/cmake", "grader/engine/judge",
                             "grader/engine/run", "CMakeLists.txt", "CMakePresets.json"})
      add(part);
    add("labs/" + lab.folder + "/apps");
    add("labs/" + lab.folder + "/tests");
    add("grader/hidden/" + lab.folder);
    shared_.add(fmt::format("{}", fmt::join(lab.refuses, " ")));
    shared_.add(fmt::format("\n{}", fmt::join(lab.permits, " ")));
  }

  std::string of(const Task& task, const Request& request) const {
    Sha256 all = shared_;
    if (const auto own = own_.find(task.id); own != own_.end()) all.add(own->second);
    all.add(
        fmt::format("{} {} {}\n", to_string(request.sanitize), request.seed, request.timeout_s));
    for (const Test* test : request.tests)
      if (test->task == task.id)
        all.add(fmt::format("{} {} {} {} {}\n", test->id, to_string(test->flavour), test->timeout_s,
                            test->rule, fmt::join(test->modes, ",")));
    return all.hex();
  }

 private:
  void add(const std::string& part) {
    const fs::path path = course_.root / part;
    if (fs::is_regular_file(path)) add_file(path);
    for (const fs::path& file : files_under(path)) add_file(file);
  }

  void add_file(const fs::path& file) {
    const std::string name = fs::relative(file, course_.root).generic_string();
    if (name.ends_with(".md") || name.starts_with("grader/testkit/tests/")) return;
    const std::string text = read_text(file);
    const std::string entry = fmt::format("{} {}\n", name, text.size()) + text;
    const std::string task = task_of_file(name);
    if (task.empty()) return shared_.add(entry);
    own_[task] += entry;
  }

  // "labs/01-ownership/tests/1a/box.cpp", "grader/hidden/01-ownership/1a/box.cpp": 1a
  std::string task_of_file(const std::string& name) const {
    for (const std::string& folder :
         {"labs/" + lab_.folder + "/tests/", "grader/hidden/" + lab_.folder + "/"}) {
      if (!name.starts_with(folder)) continue;
      const std::string inside = name.substr(folder.size());
      const std::string task = inside.substr(0, inside.find('/'));
      if (course_.task(task) != nullptr) return task;
    }
    return "";
  }

  const Course& course_;
  const Lab& lab_;
  Sha256 shared_;
  std::map<std::string, std::string> own_;  // by task: the text of all its tests
};

}  // namespace

Fingerprints dependencies(const Course& course, const Request& request) {
  const Dependencies all(course, course.lab_of(course.task_of(*request.tests.front())));
  Fingerprints found;
  for (const Test* test : request.tests)
    if (!found.contains(test->task)) found[test->task] = all.of(course.task_of(*test), request);
  return found;
}

}  // namespace grader
