// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/build.hpp>
#include <grader/engine/build/recipe.hpp>

namespace grader {

Recipe read_recipe(const std::filesystem::path& root, Sanitize sanitize, const Lab& lab, Tree tree,
                   Flavour flavour) {
  const std::string name = "patina_" + lab.id + "_" + std::string(to_string(tree)) + "_" +
                           std::string(to_string(flavour));
  Recipe recipe;
  recipe.compile = compile_command(root, sanitize, name, root / "grader/testkit/pch.cpp");
  if (recipe.compile.arguments.empty()) throw CourseError(say("variant.no-command", name));
  for (const std::string& line :
       lines_of(read_text(build_folder(root, sanitize) / "recipes" / name))) {
    const std::size_t blank = line.find(' ');
    if (blank == std::string::npos || blank + 1 == line.size()) continue;
    const std::string kind = line.substr(0, blank);
    const std::string word = line.substr(blank + 1);
    if (kind == "prelude") recipe.prelude.push_back(word);
    if (kind == "precompile") recipe.precompile.push_back(word);
    if (kind == "target") recipe.targets.push_back(word);
    if (kind == "link") recipe.link.push_back(word);
    if (kind == "fast-link") recipe.fast_link.push_back(word);
  }
  return recipe;
}

}  // namespace grader
