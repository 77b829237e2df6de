// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A unit is the input of one compiler run. Its key is the name under which the result is cached.
//
// Interface:
//   Toolchain(recipe, files)      a recipe, with the include graph for the recipe's include path
//   make_prelude(toolchain, ..)   headers that come before a unit, and can be precompiled
//   make_unit(kind, files, ..)    a unit of these files, with its key
//   text_of(unit)                 the generated source that joins the unit's files. A unit of one
//                                 file does not use it (compile_unit.hpp)
//
// Invariant: equal keys mean equal object files. A key hashes the compiler's options, and the text
// and course-relative path of every file that is read. It leaves out the include path and the
// one-line forwarding headers of overlay.hpp, and hashes only the files that they lead to. Two
// tasks, trees or mutants that compile the same files can therefore share the object.
// Thread rule: made by one thread; any thread may read the result.
#pragma once

#include <grader/engine/build/includes.hpp>
#include <grader/engine/build/recipe.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace grader {

struct Toolchain {
  Toolchain(Recipe given, SourceFiles& files);

  Recipe recipe;
  IncludeGraph graph;
  std::string overlays;  // the folder of all forwarding headers, with a final slash
  std::string root;      // the course's root folder, with a final slash
};

struct Prelude {
  const Toolchain* toolchain = nullptr;
  std::string text;
  SourceList closure;
  std::string key;
};

enum class UnitKind : std::uint8_t {
  tests,     // test files; when they are joined, each file gets its own namespace
  given,     // given code, joined without namespaces, as its names are unique within a folder
  added,     // a learner's own .cpp file, which is never joined
  includes,  // only the #include lines of its files; compiled to detect a missing `inline`
  plugin,    // a plugin.cpp beside the tests, built as a shared object that the tests load
};

struct Unit {
  UnitKind kind = UnitKind::tests;
  SourceList files;
  const Toolchain* toolchain = nullptr;
  const Prelude* base = nullptr;  // the same for all tasks
  const Prelude* task = nullptr;  // the task's own prelude, which begins with `base`; may be null
  bool checks_library = false;    // with the standard library's assertions
  bool sees_task = false;         // is it compiled again after an edit of the task's files?
  // If there are any, the ids of the only tests in the files that are compiled.
  std::vector<std::string> only_tests;
  SourceList closure;
  std::string key;

  bool is_one_file() const { return files.size() == 1 && kind != UnitKind::includes; }
};

Prelude make_prelude(Toolchain& toolchain, const std::vector<std::string>& headers);
Unit make_unit(UnitKind kind, SourceList files, Toolchain& toolchain, const Prelude& base,
               const Prelude* task);
std::string text_of(const Unit& unit);

// Does this test file include testkit/work.hpp? Such files are instrumented, and get a program of
// their own, so that no other test runs instrumented code.
bool counts_work(const SourceFile& file);

}  // namespace grader
