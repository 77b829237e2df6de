// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/git.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/includes.hpp>
#include <grader/engine/build/recipe.hpp>
#include <grader/engine/build/variant.hpp>

#include <set>
#include <utility>

namespace grader {
namespace fs = std::filesystem;
namespace {

fs::path fresh_copy(const Course& course, const Lab& lab, const std::string& id) {
  const fs::path folder = course.root / "build" / "prove" / id;
  fs::remove_all(folder);
  fs::create_directories(folder / "solutions" / lab.folder);
  fs::copy(course.root / "solutions" / lab.folder / "src",
           folder / "solutions" / lab.folder / "src", fs::copy_options::recursive);
  return folder;
}

// Without the files that equal the solution's, a variant shares all objects that include no other.
// They stay if a changed file may include them as its neighbours, in quotes.
fs::path keep_changed_files(const Course& course, const Lab& lab, const fs::path& copy) {
  fs::path source = copy / "solutions" / lab.folder / "src";
  const fs::path original = course.root / "solutions" / lab.folder / "src";
  std::vector<fs::path> equal;
  SourceFiles files;
  for (const fs::path& file : files_under(source)) {
    const fs::path twin = original / file.lexically_relative(source);
    if (fs::exists(twin) && read_text(twin) == read_text(file)) {
      equal.push_back(file);
    } else if (const SourceFile* changed = files.find(file.string())) {
      for (const Include& include : changed->includes)
        if (include.is_quoted) return source;
    }
  }
  for (const fs::path& file : equal) fs::remove(file);
  return source;
}

}  // namespace

fs::path make_mutant_source(const Course& course, const Mutant& mutant) {
  const Lab& lab = course.lab_of(*course.task(mutant.task));
  const fs::path folder = fresh_copy(course, lab, mutant.id);
  apply_patch(folder, mutant.patch);
  return keep_changed_files(course, lab, folder);
}

fs::path make_alternate_source(const Course& course, const Alternate& alternate) {
  const Lab& lab = course.lab_of(*course.task(alternate.task));
  const fs::path folder = fresh_copy(course, lab, alternate.id);
  const fs::path source = folder / "solutions" / lab.folder / "src";
  if (const fs::path patch = alternate.folder / "patch.diff"; fs::exists(patch))
    apply_patch(folder, patch);
  if (fs::exists(alternate.folder / "src"))
    fs::copy(alternate.folder / "src", source,
             fs::copy_options::recursive | fs::copy_options::overwrite_existing);
  return keep_changed_files(course, lab, folder);
}

fs::path make_source(const Course& course, const Lab& lab, const std::string& id,
                     const std::map<fs::path, std::string>& texts) {
  const fs::path folder = fresh_copy(course, lab, id);
  for (const auto& [file, text] : texts)
    write_text(folder / "solutions" / lab.folder / "src" / file, text);
  return keep_changed_files(course, lab, folder);
}

void remove_variant(const Course& course, const std::string& id) {
  std::error_code ignored;  // the next proof removes what is left
  fs::remove_all(course.root / "build" / "prove" / id, ignored);
}

void build_variants_libraries(const Course& course, Sanitize sanitize,
                              const std::vector<const Test*>& tests, int jobs,
                              const Progress& progress) {
  std::set<std::pair<const Lab*, Flavour>> kinds;
  for (const Test* test : tests)
    kinds.emplace(&course.lab_of(course.task_of(*test)), test->flavour);
  Built built;
  const auto build_all = [&](const BuildFolder& folder) {
    std::set<std::string> targets;
    for (const auto& [lab, flavour] : kinds) {
      const Recipe recipe = read_recipe(course.root, sanitize, *lab, Tree::solutions, flavour);
      targets.insert(recipe.targets.begin(), recipe.targets.end());
    }
    built = folder.build_together({targets.begin(), targets.end()}, jobs, progress);
    return BuildResult{};
  };
  const BuildResult folder =
      in_build_folder(course.root, build_folder(sanitize), {}, progress, build_all);
  if (!built.is_ok)
    throw CourseError(folder.trouble + folder.output + built.trouble + built.output);
}

BuildResult build_variant(const Course& course, Sanitize sanitize, TestBuild options,
                          const std::vector<const Test*>& tests) {
  options.sanitize = sanitize;
  std::vector<WantedTest> wanted;
  for (const Test* test : tests) wanted.push_back({test, Code::solutions_on_solutions});
  return build_tests(course, wanted, options, [](auto&&...) {});
}

}  // namespace grader
