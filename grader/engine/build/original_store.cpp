// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The parts of ObjectStore with which a test's copy of the course shares compiled given code with
// the clone that it was made from (course/original_course.hpp).
#include <grader/course/original_course.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/object_store.hpp>

namespace grader {
namespace fs = std::filesystem;

fs::path ObjectStore::original_store_of(const fs::path& folder, const TestBuild& options) {
  const fs::path original = original_course(folder.parent_path().parent_path());
  // Judge mode takes nothing from outside its sandbox, and a debugger needs this course's paths.
  if (original.empty() || !options.sandbox.empty() || options.wants_variables) return {};
  return original / "build" / folder.filename() / "store";
}

bool ObjectStore::is_shared_with_original(const Unit& unit) const {
  return !original_.empty() && unit.kind == UnitKind::given && !unit.sees_task;
}

// The object names the original's files, whoever compiles it. So it cannot begin with a precompiled
// header, in which __FILE__ is expanded already.
CompileCommand ObjectStore::command_as_original(const Unit& unit) const {
  Prelude plain = *unit.base;
  plain.key += "-plain";
  const fs::path root = folder_.parent_path().parent_path();
  CompileCommand command = unit.toolchain->recipe.compile;
  command.arguments.insert(command.arguments.end(), {"-ffile-prefix-map=" + root.string() + "=" +
                                                         original_course(root).string(),
                                                     "-include", header_of(plain).string()});
  return command;
}

// Each store keeps a copy of its own, because either may be trimmed or emptied at any time.
void ObjectStore::copy_entry(const fs::path& source, const fs::path& target) {
  const fs::path draft = target.parent_path() / unique_entry_name();
  std::error_code error;
  if (has_content(source) && fs::copy_file(source, draft, error)) fs::rename(draft, target, error);
  fs::remove(draft, error);
}

}  // namespace grader
