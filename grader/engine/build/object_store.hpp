// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Objects, precompiled headers and programs of a build folder, each under the key of what it is
// made of (unit.hpp). What is there is never compiled again, and never out of date.
//
// Interface:
//   ObjectStore store(folder, options)
//   store.has(unit)                  is its object there?
//   store.precompile(prelude)        makes its precompiled header, unless that is there
//   store.compile(unit)              its object, or the compiler's complaint
//   store.check_syntax(unit, text)   what the compiler says of `text`, after the unit's prelude
//   store.link(name, recipe, ..)     a program, or the linker's complaint
//   store.command_for(unit)          the unit's command, without its file and its output
//   store.trim(began)                removes what any mode used longest ago, down to the budget,
//                                    but nothing that was used since the build began
//
// Invariants: an object is stored only if the compiler read the files of the unit's closure and no
// others, and if these are still as they were read. An entry appears whole, by a rename. A joined
// unit's text exists only while it compiles, since it may hold hidden tests.
// Thread rule: any; two threads that want one entry make it once. trim() needs the folder's lock.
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
  std::string output;  // of the tool, when it failed
};

// Holds what the compiler printed when it made this object, if it printed anything.
std::filesystem::path warnings_file(const std::filesystem::path& object);

// A name that no other thread or process has, and that no lookup asks for.
std::string unique_entry_name();

class ObjectStore {
 public:
  ObjectStore(std::filesystem::path folder, const TestBuild& options);

  bool has(const Unit& unit) const;
  void precompile(const Prelude& prelude) const;
  Artifact compile(const Unit& unit) const;
  os::Completed check_syntax(const Unit& unit, const std::string& text) const;
  // `archived` objects are linked only if the others need them. A plugin and the recipe's data
  // files become attachments: files beside the program, whose changes do not link it again.
  Artifact link(const std::string& name, const Recipe& recipe,
                const std::vector<std::string>& objects,
                const std::vector<std::string>& archived) const;
  CompileCommand command_for(const Unit& unit) const;
  bool has_strong_symbol_of_header(const Unit& unit, const std::filesystem::path& object) const;
  void forget_unfinished() const;  // what a build left that was stopped; needs the folder's lock
  void trim(std::filesystem::file_time_type began) const;
  bool has_grown() const { return has_grown_; }  // by this object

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
  std::filesystem::path entry_of(const Unit& unit) const;
  std::filesystem::path header_of(const Prelude& prelude) const;
  static std::filesystem::path original_store_of(const std::filesystem::path& folder,
                                                 const TestBuild& options);
  bool is_shared_with_original(const Unit& unit) const;
  CompileCommand command_as_original(const Unit& unit) const;
  static void copy_entry(const std::filesystem::path& source, const std::filesystem::path& target);

  std::filesystem::path folder_;
  std::filesystem::path shared_;
  std::filesystem::path own_;  // for what only one variant needs; otherwise the same as shared_
  std::filesystem::path original_;  // the store of the clone that a test has copied, if any
  Sandbox sandbox_;
  std::filesystem::file_time_type kept_since_;
  bool is_preview_;
  bool has_short_cuts_;
  mutable std::atomic<bool> has_grown_ = false;
};

}  // namespace grader
