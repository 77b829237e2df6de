// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The members of ObjectStore that choose a unit's compiler options and precompiled header.
#include <grader/course/text.hpp>
#include <grader/engine/build/object_store.hpp>

namespace grader {

// A debugger sees the variables of the tests and of all code that includes the task's files. For
// the rest of the given code, which takes most of a build's time, it gets a normal run's objects.
bool ObjectStore::has_variables(const Unit& unit) const {
  return wants_variables_ && (unit.sees_task || unit.kind != UnitKind::given);
}

// A header that was precompiled for an ordinary run lacks the debug information about its types.
Prelude ObjectStore::with_variables(Prelude prelude) {
  prelude.key += "-variables";
  return prelude;
}

CompileCommand ObjectStore::command_for(const Unit& unit) const {
  if (is_shared_with_original(unit)) return command_as_original(unit);
  CompileCommand command = unit.toolchain->recipe.compile;
  std::vector<std::string>& words = command.arguments;
  // A warning in a learner's own test is never an error, even when it is built with the reference.
  if (grader::has(unit.files.front()->path, "/my_tests/")) words.emplace_back("-Wno-error");
  if (has_variables(unit)) words.emplace_back("-g2");
  if (unit.checks_library) {  // the precompiled headers were built without assertions
    Prelude checked = unit.task == nullptr ? *unit.base : *unit.task;
    checked.key += "-checked";
    words.insert(words.end(), {"-D_GLIBCXX_ASSERTIONS", "-include", header_of(checked).string()});
    return command;
  }
  // Returns whether the prelude is precompiled. Only the first header of a unit can be.
  const auto find = [&](const Prelude& plain, std::string& header) {
    const Prelude prelude = has_variables(unit) ? with_variables(plain) : plain;
    header = header_of(prelude).string();
    return mark_precompiled_used(&prelude);
  };
  std::string task;
  if (unit.task == nullptr || !find(*unit.task, task)) {
    std::string base;
    find(*unit.base, base);
    words.insert(words.end(), {"-include", base});
  }
  if (!task.empty()) words.insert(words.end(), {"-include", task});
  return command;
}

}  // namespace grader
