// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Which files a unit is made of, found by reading its #include lines, without a compiler.
//
// Interface:
//   SourceFiles files;  files.find(path)   a file, read once; null if there is none
//   is_unchanged(file)                     is it still what was read?
//   IncludeGraph graph(files, folders)     the files as one include path sees them
//   graph.resolve(from, include)           null for a header of the system
//   graph.closure(roots)                   the roots and all that they include, each once
//   graph.components(roots, shared)        which roots are connected by these shared files
//
// The scan ignores #if, so a closure may hold too much. It misses an include whose name a macro
// makes: the object store compares with what the compiler read, and does not keep such an object.
// Thread rule: one thread; a SourceFile never changes, and any thread may read it.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace grader {

struct Include {
  std::string name;
  bool is_quoted = false;
  bool is_conditional = false;  // under an #if, or only asked for by __has_include
};

struct SourceFile {
  std::size_t number = 0;  // counts the files that were read
  std::string path;
  std::string text;
  std::string hash;
  std::vector<Include> includes;
  // Does it mean the same inside a namespace, behind other files? Not if it has any directive but
  // #include <...> and the test for PATINA_TWIN, or opens a named namespace.
  bool can_be_wrapped = true;
};

using SourceList = std::vector<const SourceFile*>;

bool is_unchanged(const SourceFile& file);

class SourceFiles {
 public:
  const SourceFile* find(const std::string& path);
  // False if `name` is not below the folder. One listing answers for all the headers of the system.
  bool may_hold(const std::string& folder, const std::string& name);

 private:
  std::map<std::string, std::unique_ptr<SourceFile>> files_;
  std::map<std::string, std::set<std::string>> listings_;
};

class IncludeGraph {
 public:
  IncludeGraph(SourceFiles& files, std::vector<std::string> folders);

  const SourceFile* resolve(const SourceFile* from, const Include& include);
  SourceList closure(const SourceList& roots);
  // Names each root's component by one of the shared files. The name is empty if it includes none.
  std::map<const SourceFile*, std::string> components(const SourceList& roots,
                                                      const std::set<std::string>& shared);

 private:
  const SourceList& included_by(const SourceFile& file);

  SourceFiles& files_;
  std::vector<std::string> folders_;
  std::map<std::string, const SourceFile*> by_name_;
  std::map<std::size_t, SourceList> edges_;
};

}  // namespace grader
