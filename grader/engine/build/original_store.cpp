// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// An end-to-end test and ./grade submit work in a copy of the course. These members of ObjectStore
// let such a copy reuse the given code that its original has compiled (course/original_course.hpp).
#include <grader/course/original_course.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/build/object_store.hpp>

namespace grader {
namespace fs = std::filesystem;

fs::path ObjectStore::original_store_of(const fs::path& folder, const TestBuild& options) {
  const fs::path original = original_course(folder.parent_path().parent_path());
  // The clone's store is not used in judge mode, or in a build for a debugger, which needs this
  // copy's own paths.
  if (original.empty() || !options.sandbox.empty() || options.wants_variables) return {};
  return original / "build" / folder.filename() / "store";
}

bool ObjectStore::is_shared_with_original(const Unit& unit) const {
  return !original_.empty() && unit.kind == UnitKind::given && !unit.sees_task;
}

// The lender's store is only read. Whatever includes the judged task is compiled from the package.
void ObjectStore::take_from_other_stores(const Unit& unit, const fs::path& entry) const {
  const auto take_from = [&](const fs::path& store) {
    fs::create_directories(entry.parent_path());
    copy_entry(store / "objects" / entry.filename(), entry);
  };
  const fs::path lender = lender_of(folder_.parent_path().parent_path());
  if (!lender.empty() && !unit.sees_task && unit.kind != UnitKind::added)
    take_from(lender / "build" / folder_.filename() / "store");
  if (is_shared_with_original(unit) && !has_content(entry)) take_from(original_);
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
