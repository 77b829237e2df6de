// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/original_course.hpp>
#include <grader/engine/build/borrowed_libraries.hpp>
#include <grader/engine/judge/enclosed_build.hpp>
#include <grader/engine/os/bubblewrap.hpp>
#include <grader/engine/submission/pristine.hpp>

namespace grader {
namespace fs = std::filesystem;
namespace {

Sandbox compiler_sandbox(const fs::path& root, Sanitize sanitize, bool sees_hidden) {
  os::View view;
  view.readable = {root};
  if (const fs::path lender = lender_of(root); !lender.empty())
    view.readable.push_back(build_folder(lender, sanitize));
  view.writable = {root / "build"};
  view.memory_bytes = std::size_t{1} << 30;  // what compilers keep in /tmp
  const fs::path hidden = root / "grader/hidden";
  if (!sees_hidden && fs::exists(hidden)) view.covers = {{hidden, root / names_of_hidden_tests}};
  return os::sandbox_words(view);
}

}  // namespace

BuildResult build_enclosed(const Course& course, TestBuild options, std::deque<Program>& programs,
                           const Progress& progress) {
  fs::create_directories(course.root / "build");
  options.is_repeated = false;
  BuildResult all;
  if (!lender_of(course.root).empty())
    all = borrow_libraries(course, wanted_by(programs), options, progress);
  if (!all.is_configured) return all;
  for (const bool is_hidden : {false, true}) {
    options.sandbox = compiler_sandbox(course.root, options.sanitize, is_hidden);
    for (Program& program : programs)
      if (program.tests.front()->is_hidden == is_hidden) program.sandbox = options.sandbox;
    std::vector<WantedTest> wanted = wanted_by(programs);
    std::erase_if(wanted, [&](const WantedTest& one) { return one.test->is_hidden != is_hidden; });
    BuildResult part = build_tests(course, wanted, options, progress);
    if (!part.is_configured) return part;
    all.programs.merge(part.programs);
  }
  return all;
}

}  // namespace grader
