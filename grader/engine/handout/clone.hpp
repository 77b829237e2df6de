// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A learner's git clone of the whole course, as `update` needs it.
//
// Interface:
//   Clone(root, scratch)       a UsageError if this is no clone, git is in the middle of a merge,
//                              or edits would be committed to no branch
//   fetch(from)                from this address; without one from the remote `upstream`, otherwise
//                              from `origin`. Changes no file, and no branch of the learner's
//   changed_paths(a, b)        the files that differ between two commits
//   export_files(commit, ..)   writes those of the paths that the commit has into a folder
//   starter_history(commit)    for each file under labs/*/src, the ids of its versions
//   commit_work()              commits what is staged, then the other edits of tracked files
//   commit_merge(commit, ..)   records the paths, as they are now, as the merge of this commit
//
// The learner's settings of git hold, because a fetch may need them. No hook makes or refuses a
// commit, and a learner who has given git no name needs none.
// Thread rule: one writer a clone.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace grader {

struct FetchedCourse {
  std::string address;
  std::string commit;
  std::string base;  // the newest commit that the learner has in common with it
};

class Clone {
 public:
  using Paths = std::set<std::string>;

  Clone(std::filesystem::path root, std::filesystem::path scratch);

  FetchedCourse fetch(const std::string& from);
  Paths changed_paths(const std::string& one, const std::string& other);
  void export_files(const std::string& commit, const Paths& paths,
                    const std::filesystem::path& folder);
  std::map<std::string, std::vector<std::string>> starter_history(const std::string& commit);
  std::string text_of(const std::string& id);
  bool commit_work();  // returns true iff there was something to commit
  void commit_merge(const std::string& commit, const Paths& paths);

 private:
  using Words = std::vector<std::string>;

  std::optional<std::string> ask(const Words& words, const Words& environment = {});
  std::string run(const Words& words, const Words& environment = {});
  std::string value(const Words& words);  // the first line; empty if git fails
  std::string default_remote();
  bool commit_index(const std::string& message, const std::string& other_parent = "");

  const std::filesystem::path root_;
  const std::filesystem::path scratch_;
};

}  // namespace grader
