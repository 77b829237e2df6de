// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Tests of how sources are grouped: two sources belong together if they include the same file that
// a learner edits, or if a chain of such files connects them.
#include <grader/engine/build/includes.hpp>
#include <grader/tests/support/temp_folder.hpp>

#include <catch2/catch.hpp>

#include <algorithm>

namespace grader::includes_test {

TEST_CASE("A chain of shared files connects its sources, in whichever order they come") {
  const TempFolder folder;
  std::set<std::string> shared;
  for (const char* header : {"a.hpp", "b.hpp", "c.hpp", "d.hpp"}) {
    folder.write(header, "");
    shared.insert((folder / header).string());
  }
  folder.write("given.hpp", "");
  folder.write("given_on_c.hpp", "#include <c.hpp>\n");

  SourceFiles files;
  SourceList roots;
  const auto add_source = [&](const std::string& includes) {
    const std::string name = std::to_string(roots.size()) + ".cpp";
    folder.write(name, "#include <given.hpp>\n" + includes);
    return roots.emplace_back(files.find((folder / name).string()));
  };
  const SourceFile* first = add_source("#include <a.hpp>\n");
  const SourceList chain = {add_source("#include <b.hpp>\n#include <a.hpp>\n"),
                            add_source("#include <b.hpp>\n#include <given_on_c.hpp>\n"),
                            add_source("#include <c.hpp>\n")};
  const SourceFile* apart = add_source("#include <d.hpp>\n");
  const SourceFile* unaffected = add_source("");

  IncludeGraph graph(files, {folder.path().string()});
  const auto by_number = [](const SourceFile* a, const SourceFile* b) {
    return a->number < b->number;
  };
  do {
    const auto names = graph.components(roots, shared);
    REQUIRE(shared.contains(names.at(first)));
    for (const SourceFile* source : chain) REQUIRE(names.at(source) == names.at(first));
    REQUIRE(names.at(apart) == (folder / "d.hpp").string());
    REQUIRE(names.at(unaffected).empty());
  } while (std::next_permutation(roots.begin(), roots.end(), by_number));
}

}  // namespace grader::includes_test
