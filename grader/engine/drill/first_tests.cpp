// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/drill/first_tests.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/machine_error.hpp>
#include <grader/course/starters/own_tests.hpp>
#include <grader/course/text.hpp>

namespace grader {

std::string offer_first_tests(const Course& course, const Task& task) {
  const std::string& lab = course.lab_of(task).folder;
  const std::filesystem::path offers = course.root / "grader/drills" / lab;
  const auto folder = std::filesystem::path("labs") / lab / own_tests_folder / task.id;
  std::string lines;
  for (const std::filesystem::path& offer : files_under(offers)) {
    if (offer.filename() != task.id + ".cpp") continue;
    const auto file = (folder / offer.lexically_relative(offers)).replace_filename("first.cpp");
    std::error_code error;
    std::filesystem::create_directories((course.root / file).parent_path(), error);
    if (!error)
      std::filesystem::copy_file(offer, course.root / file, error);  // fails if the file is there
    if (error && !std::filesystem::exists(course.root / file))
      throw MachineError(say("drill.cannot-write", file.string(), error.message()));
    lines += say(error ? "drill.first-is-empty" : "drill.first-written", file.string()) + "\n";
  }
  if (lines.empty()) lines = say("drill.no-first", lab, task.id) + "\n";
  return lines + say("drill.go-on", task.id) + "\n";
}

}  // namespace grader
