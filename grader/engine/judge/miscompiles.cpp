// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/original_course.hpp>
#include <grader/course/syntax/awaits.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/build.hpp>
#include <grader/engine/judge/miscompiles.hpp>
#include <grader/report/told.hpp>

#include <algorithm>

namespace grader {
namespace {

// Larger files are skipped, because the search can take quadratic time. A task's file normally has
// about 10 KB, but a submitted one may be huge.
constexpr std::uintmax_t searched_bytes_max = 50'000;

// Reads what CMake detected about the compiler, from CMakeFiles/VERSION/CMakeCXXCompiler.cmake.
bool is_built_by_gcc_12(const std::filesystem::path& folder) {
  std::error_code absent;
  for (const auto& entry : std::filesystem::directory_iterator(folder / "CMakeFiles", absent)) {
    const std::filesystem::path file = entry.path() / "CMakeCXXCompiler.cmake";
    if (!has_content(file)) continue;
    const std::string text = read_text(file);
    return has(text, "CMAKE_CXX_COMPILER_ID \"GNU\"") &&
           has(text, "CMAKE_CXX_COMPILER_VERSION \"12.");
  }
  return false;
}

// Returns a warning about a co_await in the task that GCC 12 may miscompile, or "". A finding of
// the kind `in_braces` is preferred, because the other kind, a temporary, is harmless for most
// types.
std::string caution_about(const Course& course, const Task& task) {
  std::string about_temporary;
  for (const std::string& name : task.files) {
    const std::string file = "labs/" + course.lab_of(task).folder + "/" + name;
    std::error_code absent;
    if (std::filesystem::file_size(course.root / file, absent) > searched_bytes_max) continue;
    for (const AwaitTrap& trap : await_traps(read_text(course.root / file))) {
      if (trap.kind == AwaitTrap::Kind::in_braces) return say("gcc.in-braces", file, trap.line);
      if (about_temporary.empty()) about_temporary = say("gcc.temporary", file, trap.line);
    }
  }
  return about_temporary;
}

bool has_failed_running(const TestResult& test) {
  return is_red(test.verdict) && test.verdict != Verdict::build && test.verdict != Verdict::refused;
}

}  // namespace

void note_miscompiles(const Course& course, Sanitize sanitize, RunResult& run) {
  const std::filesystem::path lender = lender_of(course.root);
  const auto configured = build_folder(lender.empty() ? course.root : lender, sanitize);
  for (LabResult& lab : run.labs) {
    for (TaskResult& task : lab.tasks) {
      if (std::ranges::none_of(task.tests, has_failed_running)) continue;
      const std::string caution = caution_about(course, *course.task(task.id));
      if (caution.empty() || !is_built_by_gcc_12(configured)) continue;
      for (TestResult& test : task.tests)
        if (has_failed_running(test)) test.caution = caution;
    }
  }
}

}  // namespace grader
