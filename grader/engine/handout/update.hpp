// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Brings the course's fixes into a handout, and keeps what the learner edited.
//
// Interface:
//   newer_handout(root, from)   a folder, or a repository, which is fetched under .grader/; without
//                               `from`, the one that this handout was cloned from
//   update(root, newer)         takes in the handout in the folder `newer`, and tells what it did
//
// A file that only one side changed is that side's. If both did, the learner's stays in labs/*/src,
// and the course's lies under .grader/newer. Elsewhere the course's takes the place, because a
// grader that is half old does not build, and the learner's is in the backup.
//
// Invariant: what is written over or removed is first copied into the backup. An update that was
// stopped is simply made again: the record is written last.
//
// Thread rule: one writer a folder.
#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <vector>

namespace grader {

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
};

std::filesystem::path newer_handout(const std::filesystem::path& root, const std::string& from);
Update update(const std::filesystem::path& root, const std::filesystem::path& newer);

}  // namespace grader
