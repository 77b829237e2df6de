// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The files of an upload, as they lie in a download.
//
// Interface:
//   UploadFiles files(course, handed_in)
//   files.bytes_digest()     of their names and bytes. It is quick, since nothing is unpacked
//   files.content_digest()   the same, but an archive counts by the files in it, so that packing
//                            the same files again changes nothing
//   files.copy_to(folder)    copies them unchanged
//   restore_files(folder, handed_in)   points `uploads` and `typed` at such a copy
//
// Left out are the files that intake never reads: what desktops, editors, builds and git leave in a
// folder, and the course's own folders in a learner's clone. No link is followed. Neither digest
// depends on the learner's name, or on whether Moodle has put the files into folders.
// Thread rule: as os::run_process().
#pragma once

#include <grader/course/manifest.hpp>
#include <grader/engine/class/handed_in.hpp>

namespace grader {

class UploadFiles {
 public:
  UploadFiles(const Course& course, const HandedIn& from);

  [[nodiscard]] std::string bytes_digest() const { return digest(false); }
  [[nodiscard]] std::string content_digest() const { return digest(true); }
  void copy_to(const std::filesystem::path& folder) const;

 private:
  struct File {
    std::string name;  // for the digests
    std::filesystem::path source;
    std::filesystem::path copy;  // relative
  };

  void add(const Course& course, const Upload& upload, const std::string& kind, std::size_t number);
  [[nodiscard]] std::string digest(bool unpacks) const;

  std::vector<File> files_;
  std::vector<std::filesystem::path> folders_;  // the uploads that are folders; relative
};

void restore_files(const std::filesystem::path& folder, HandedIn& handed_in);

}  // namespace grader
