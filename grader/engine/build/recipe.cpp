// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/original_course.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/build.hpp>
#include <grader/engine/build/recipe.hpp>

namespace grader {
namespace {

void read_words(const std::filesystem::path& file, Recipe& recipe) {
  for (const std::string& line : lines_of(read_text(file))) {
    const std::size_t blank = line.find(' ');
    if (blank == std::string::npos || blank + 1 == line.size()) continue;
    const std::string kind = line.substr(0, blank);
    const std::string word = line.substr(blank + 1);
    if (kind == "compile") recipe.compile.arguments.push_back(word);
    if (kind == "prelude") recipe.prelude.push_back(word);
    if (kind == "precompile") recipe.precompile.push_back(word);
    if (kind == "target") recipe.targets.push_back(word);
    if (kind == "link") recipe.link.push_back(word);
    if (kind == "fast-link") recipe.fast_link.push_back(word);
    if (kind == "counting") recipe.counting.push_back(word);
    if (kind == "counting-link") recipe.counting_link.push_back(word);
    if (kind == "plugin") recipe.plugin.push_back(word);
    if (kind == "plugin-link") recipe.plugin_link.push_back(word);
    if (kind == "plugin-copy") recipe.plugin_copies.push_back(word);
  }
}

}  // namespace

Recipe read_recipe(const std::filesystem::path& root, Sanitize sanitize, const Lab& lab, Tree tree,
                   Flavour flavour) {
  if (const std::filesystem::path lender = lender_of(root); !lender.empty()) {
    Recipe lent = read_recipe(lender, sanitize, lab, tree, flavour);
    lent.compile.folder = build_folder(root, sanitize);
    for (std::string& word : lent.compile.arguments) word = with_own_paths(word, root);
    return lent;
  }
  const std::string name = "patina_" + lab.id + "_" + std::string(to_string(tree)) + "_" +
                           std::string(to_string(flavour));
  Recipe recipe;
  recipe.compile = compile_command(root, sanitize, name, root / "grader/testkit/pch.cpp");
  if (recipe.compile.arguments.empty()) throw CourseError(say("variant.no-command", name));
  read_words(build_folder(root, sanitize) / "recipes" / name, recipe);
  return recipe;
}

void use_given_libraries(const std::filesystem::path& root, Sanitize sanitize, const Lab& lab,
                         Recipe& recipe) {
  const auto file = build_folder(root, sanitize) / "recipes" / ("patina_" + lab.id + "_given");
  if (!std::filesystem::exists(file)) return;
  Recipe given;
  read_words(file, given);
  recipe.targets.insert(recipe.targets.end(), given.targets.begin(), given.targets.end());
  recipe.link.insert(recipe.link.begin(), given.link.begin(), given.link.end());
  recipe.has_given = true;
}

}  // namespace grader
