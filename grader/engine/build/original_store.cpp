// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An end-to-end test works in a copy of the course. These members of ObjectStore let that copy
// share compiled given code with the original clone (course/original_course.hpp).
#include <grader/course/original_course.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/object_store.hpp>

namespace grader {
namespace fs = std::filesystem;

fs::path ObjectStore::original_store_of(const fs::path& folder, const TestBuild& options) {
  const fs::path original = original_course(folder.parent_path().parent_path());
  // Nothing is shared in judge mode, which takes nothing from outside its sandbox, or in a build
  // for a debugger, which needs this copy's own paths.
  if (original.empty() || !options.sandbox.empty() || options.wants_variables) return {};
  return original / "build" / folder.filename() / "store";
}

bool ObjectStore::is_shared_with_original(const Unit& unit) const {
  return !original_.empty() && unit.kind == UnitKind::given && !unit.sees_task;
}

// The object is shared by all copies, so the file names in it must be the original clone's paths,
// whichever copy compiles it. The precompiled header cannot be used, because __FILE__ has already
// been expanded in it to this copy's paths.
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

// Copies an entry from one store to another. The stores cannot share a single file, because either
// store may be trimmed or emptied at any time.
void ObjectStore::copy_entry(const fs::path& source, const fs::path& target) {
  const fs::path draft = target.parent_path() / unique_entry_name();
  std::error_code error;
  if (has_content(source) && fs::copy_file(source, draft, error)) fs::rename(draft, target, error);
  fs::remove(draft, error);
}

}  // namespace grader
