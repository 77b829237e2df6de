// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Finds the files that a translation unit is made of, by reading #include lines. No compiler is
// run.
//
// Interface:
//   SourceFiles files;  files.find(path)   a file, read once; null if there is none
//   is_unchanged(file)                     does the file on disk still have the text that was read?
//   IncludeGraph graph(files, folders)     resolves #include lines against these include folders
//   graph.resolve(from, include)           the included file; null for a system header
//   graph.closure(roots)                   the roots and all that they include, each once
//   graph.components(roots, shared)        groups the roots: two roots that include the same file
//                                          from `shared` are in the same group
//
// The scan ignores #if, so a closure may contain too many files. The scan also misses an #include
// whose name comes from a macro. The object store notices that case by comparing the closure with
// the files that the compiler read, and does not cache the object.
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
  bool is_conditional = false;  // under an #if, or only named in __has_include
};

struct SourceFile {
  std::size_t number = 0;  // a unique small number, in the order of reading
  std::string path;
  std::string text;
  std::string hash;
  std::vector<Include> includes;
  // Can the file be wrapped in a namespace and appended to other files without changing its
  // meaning? It cannot if it opens a named namespace, or has any preprocessor directive other than
  // #include <...> and an #ifdef or #ifndef of PATINA_TWIN.
  bool can_be_wrapped = true;
};

using SourceList = std::vector<const SourceFile*>;

bool is_unchanged(const SourceFile& file);

class SourceFiles {
 public:
  const SourceFile* find(const std::string& path);
  // Returns false if `name` is certainly not below the folder. The folder's listing is cached, so
  // looking for a system header such as <vector> in the course's folders needs no system call.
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
  // Maps each root to the name of its connected component, which is the path of one of the `shared`
  // files. The name is empty for a root that includes no shared file.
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
