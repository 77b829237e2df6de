// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/original_course.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/borrowed_libraries.hpp>
#include <grader/engine/build/recipe.hpp>
#include <grader/engine/build/stale_objects.hpp>

#include <set>
#include <string>
#include <utility>

namespace grader {
namespace {

std::vector<std::string> libraries_of_tests(const Course& course,
                                            const std::vector<WantedTest>& tests,
                                            Sanitize sanitize) {
  std::set<std::pair<const Lab*, Flavour>> seen;
  std::set<std::string> targets;
  for (const WantedTest& wanted : tests) {
    const Lab& lab = course.lab_of(course.task_of(*wanted.test));
    if (!seen.emplace(&lab, wanted.test->flavour).second) continue;
    const Recipe recipe = read_recipe(course.root, sanitize, lab, Tree::labs, wanted.test->flavour);
    targets.insert(recipe.targets.begin(), recipe.targets.end());
  }
  return {targets.begin(), targets.end()};
}

// The lender's build folder is emptied when the compiler changes, and loses its mark then. What the
// copy has compiled until then is out of date too.
void forget_objects_of_other_compiler(const std::filesystem::path& lenders,
                                      const std::filesystem::path& own) {
  const std::filesystem::path mark = lenders / "lent";
  if (std::filesystem::exists(mark)) return;
  std::filesystem::create_directories(own);
  remove_all_built(own);
  write_text(mark, "");
}

}  // namespace

BuildResult borrow_libraries(const Course& copy, const std::vector<WantedTest>& tests,
                             const TestBuild& options, const Progress& progress) {
  const auto build_libraries = [&](const BuildFolder& folder) {
    forget_objects_of_other_compiler(folder.path, build_folder(copy.root, options.sanitize));
    const Built built = folder.build_together(libraries_of_tests(copy, tests, options.sanitize),
                                              options.jobs, progress);
    BuildResult result;
    if (built.is_ok) return result;
    result.is_configured = false;
    result.output = built.output;
    result.trouble = built.trouble.empty() ? say("engine.configure") : built.trouble;
    return result;
  };
  return in_build_folder(lender_of(copy.root), build_folder(options.sanitize), {}, progress,
                         build_libraries);
}

}  // namespace grader
