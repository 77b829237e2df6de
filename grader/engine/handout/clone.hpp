// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The git operations that `update` needs on a learner's clone of the whole course.
//
// Interface:
//   Clone(root, scratch)       throws UsageError if `root` is not a clone, a merge or rebase is in
//                              progress, or there are edits on a detached HEAD
//   fetch(from)                fetches from this address; by default from the remote `upstream`, or
//                              failing that `origin`. Changes none of the learner's files or
//                              branches
//   changed_paths(a, b)        the files that differ between two commits
//   export_files(commit, ..)   writes the commit's version of these paths into a folder
//   starter_history(commit)    for each file under labs/*/src, the blob ids of its versions
//   commit_work()              commits what is staged, then the other edits of tracked files,
//                              with the untracked files that the learner's code uses
//   commit_merge(commit, ..)   makes a merge commit of HEAD and `commit`, taking these paths as
//                              they are in the working tree
//
// The learner's git configuration applies, because a fetch may need it. Commits do not run the
// commit hooks, and work even if the learner has not configured a user name.
// Thread rule: one writer per clone.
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
  std::string base;  // the merge base of `commit` and the learner's HEAD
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
  std::string value(const Words& words);  // the first line of git's output; empty if git fails
  std::string default_remote();
  Paths untracked_code();
  bool commit_index(const std::string& message, const std::string& other_parent = "");

  const std::filesystem::path root_;
  const std::filesystem::path scratch_;
};

}  // namespace grader
