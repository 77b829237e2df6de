// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Brings the course's fixes into a handout or a clone, and keeps what the learner edited.
//
// Interface:
//   newer_handout(root, from)   a folder, or a repository, which is fetched under .grader/; without
//                               `from`, the one that this handout was cloned from
//   update(root, newer)         takes in the handout in the folder `newer`, and tells what it did
//   update_clone(root, from)    in a git clone of the whole course: fetches (clone.hpp), commits
//                               the learner's edits, and takes in the newer course as a merge
//
// A file that only one side changed is that side's. If both did, the learner's stays in labs/*/src
// and gets the newer contracts (merge.hpp); if a change finds no place, the course's file lies
// under .grader/newer. Elsewhere the course's takes the place, because a grader that is half old
// does not build, and the learner's is in the backup. A clone first tries to merge the lines.
//
// Invariant: what is written over or removed is first copied into the backup, unless it is a
// clone's unedited file. An update that was stopped is simply made again: the record, or the merge
// commit, is written last.
//
// Thread rule: one writer a folder.
#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <vector>

namespace grader {

inline constexpr const char* newer_starters_folder = ".grader/newer";
inline constexpr const char* update_scratch_folder = ".grader/update";

struct BothChanged {
  std::string path;          // what is in place
  std::string other;         // the other version
  bool is_learners = false;  // the one in place
};

struct Update {
  std::size_t changed = 0;
  std::size_t added = 0;
  std::size_t removed = 0;
  std::vector<BothChanged> conflicts;
  std::set<std::string> given_labs;  // now complete, where the learner's own files stay in place
  std::filesystem::path backup;
  std::vector<std::string> merged;  // the learner's files that have got newer contracts
  std::string source;               // of a clone: the address that was asked
  bool has_committed_work = false;  // of a clone: there were edits that were not committed
};

std::filesystem::path newer_handout(const std::filesystem::path& root, const std::string& from);
Update update(const std::filesystem::path& root, const std::filesystem::path& newer);
Update update_clone(const std::filesystem::path& root, const std::string& from);

}  // namespace grader
