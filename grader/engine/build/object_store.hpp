// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The cache of a build folder: object files, precompiled headers and programs. Each entry is stored
// under a key that hashes its inputs (unit.hpp), so an entry is never out of date and never
// compiled twice.
//
// Interface:
//   ObjectStore store(folder, options)
//   store.has(unit)                  is the unit's object file cached?
//   store.precompile(prelude)        builds the precompiled header, unless it is cached
//   store.compile(unit)              the object file, or the compiler's errors
//   store.check_syntax(unit, text)   the compiler's output for the unit's prelude plus `text`
//   store.link(name, recipe, ..)     the program, or the linker's errors
//   store.command_for(unit)          the compile command, without the source and output files
//   store.trim(began)                evicts the least recently used entries of all build modes
//                                    until they fit the budget; keeps entries used since `began`
//
// Invariants: an object is cached only if the compiler read no file outside the unit's closure, and
// those files have not changed since they were hashed. An entry appears atomically, by a rename.
// The source text of a joined unit (several files compiled as one) exists only during compilation,
// because it may contain hidden tests.
// Thread rule: safe to call from any thread. If two threads want the same entry, it is built once.
// The caller of trim() must hold the build folder's lock.
#pragma once

#include <grader/engine/build/test_programs.hpp>
#include <grader/engine/build/unit.hpp>

#include <atomic>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

namespace grader {

struct Artifact {
  bool is_ok = false;
  std::filesystem::path file;
  std::string output;  // the compiler's or linker's output, if it failed
};

// The path of the file that holds the compiler's warnings for this object, if there were any.
std::filesystem::path warnings_file(const std::filesystem::path& object);

// A file name that is unique across threads and processes, and never equals a cache key.
std::string unique_entry_name();

class ObjectStore {
 public:
  ObjectStore(std::filesystem::path folder, const TestBuild& options);

  bool has(const Unit& unit) const;
  void precompile(const Prelude& prelude) const;
  Artifact compile(const Unit& unit) const;
  os::Completed check_syntax(const Unit& unit, const std::string& text) const;
  // The `archived` objects go into a static library, so they are linked only if the other objects
  // need them. A plugin and the recipe's data files become attachments: files in the program's
  // folder, which can change without a relink.
  Artifact link(const std::string& name, const Recipe& recipe,
                const std::vector<std::string>& objects,
                const std::vector<std::string>& archived) const;
  CompileCommand command_for(const Unit& unit) const;
  bool has_strong_symbol_of_header(const Unit& unit, const std::filesystem::path& object) const;
  // Removes the temporary files of interrupted builds. Needs the folder's lock.
  void forget_unfinished() const;
  void trim(std::filesystem::file_time_type began) const;
  bool has_grown() const { return has_grown_; }  // has this ObjectStore added an entry?

 private:
  Artifact link_file(const std::string& name, const Recipe& recipe,
                     const std::vector<std::string>& objects,
                     const std::vector<std::string>& archived) const;
  Artifact attach(const std::filesystem::path& program,
                  const std::map<std::string, std::string>& contents) const;
  static std::string object_ending(UnitKind kind);
  os::Completed run(const std::vector<std::string>& arguments,
                    os::Stop stopped_with = os::Stop::nothing) const;
  void trim_precompiled() const;
  bool mark_precompiled_used(const Prelude* prelude) const;
  bool has_variables(const Unit& unit) const;
  static Prelude with_variables(Prelude prelude);
  std::filesystem::path entry_of(const Unit& unit) const;
  std::filesystem::path header_of(const Prelude& prelude) const;
  static std::filesystem::path original_store_of(const std::filesystem::path& folder,
                                                 const TestBuild& options);
  bool is_shared_with_original(const Unit& unit) const;
  void take_from_other_stores(const Unit& unit, const std::filesystem::path& entry) const;
  CompileCommand command_as_original(const Unit& unit) const;
  static void copy_entry(const std::filesystem::path& source, const std::filesystem::path& target);

  std::filesystem::path folder_;
  std::filesystem::path shared_;
  // The folder for entries that only the current variant (a mutant or an alternate solution) needs.
  // It equals shared_ when no variant is being built.
  std::filesystem::path own_;
  // If this course is a copy made by an end-to-end test, the store of the clone that it was copied
  // from. Otherwise empty.
  std::filesystem::path original_;
  Sandbox sandbox_;
  std::filesystem::file_time_type kept_since_;
  bool is_preview_;
  bool wants_variables_;
  bool has_short_cuts_;
  mutable std::atomic<bool> has_grown_ = false;
};

}  // namespace grader
