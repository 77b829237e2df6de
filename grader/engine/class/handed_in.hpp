// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Lists the submissions of a class: one for each student in a platform's export, or one for each
// entry of an ordinary folder.
//
// Interface:
//   handed_in(folder, out, names)      the submissions, sorted by name. The results folder `out` is
//                                      skipped
//   UnpackedExport(archive, scratch)   an archive of such a folder, unpacked while the object lives
//
// In a platform's export (export_names.hpp), all entries of one student form one submission. The
// last attempt that has a file counts. If a file was uploaded twice, the later upload counts.
// Blackboard adds a receipt to each attempt. A receipt is not an upload, but a student who has only
// a receipt still has a submission.
// REQUIRES for UnpackedExport: os::sandbox_trouble() is empty. bsdtar runs in a sandbox, where it
// can write only to the new folder.
// Thread rule: as os::run_process. A second grader with the same `scratch` waits.
#pragma once

#include <grader/engine/class/export_names.hpp>
#include <grader/engine/os/file_lock.hpp>
#include <grader/engine/submission/archive.hpp>

#include <filesystem>
#include <string>
#include <vector>

namespace grader {

struct HandedIn {
  std::string name;  // the student's or the entry's name, as raw bytes in any encoding
  std::vector<Upload> uploads;
  std::string platform;  // as in ExportEntry; empty for a plain entry
  std::string id;
  bool is_importable = false;
  bool is_late = false;
  std::vector<std::string> superseded;  // entries that a later upload has replaced
  std::string time;                     // "2026-10-01 09:15:00", if the export has the time
  std::string order;                    // as in UploadIdentity: that time, or Canvas' file id
  std::string modified;                 // the time in Moodle's worksheet, in any form
  bool is_draft = false;
  std::string doubt;  // why the teacher should review it, whatever its files contain
  // The ending that the feedback file's name needs, so that the platform delivers it.
  std::string reply_to;
  std::vector<Upload> typed;  // texts from the platform's editor: they count as written answers
  bool is_typed_late = false;
  std::vector<HandedIn> earlier;  // the attempts in `superseded`, the latest first

  [[nodiscard]] std::string key() const;  // an id that stays the same in later exports
};

// The key of a plain entry: a hash of its name.
std::string key_of_entry(const std::string& name);

std::vector<HandedIn> handed_in(const std::filesystem::path& folder,
                                const std::filesystem::path& out,
                                EntryNames names = EntryNames::unknown);

class UnpackedExport {
 public:
  UnpackedExport(const std::filesystem::path& archive, const std::filesystem::path& scratch);
  ~UnpackedExport();
  UnpackedExport(const UnpackedExport&) = delete;
  UnpackedExport& operator=(const UnpackedExport&) = delete;

  // The folder with the submissions. If the archive contains just one folder, this is that folder.
  [[nodiscard]] std::filesystem::path folder() const;

 private:
  std::filesystem::path top_;
  FileLock lock_;
};

}  // namespace grader
