// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What a class has handed in: one submission for each student, or for each entry of a plain folder.
//
// Interface:
//   handed_in(folder, out, is_plain)   the submissions, sorted by name. `out`, where the results
//                                      go, is none. With `is_plain`, names are not interpreted
//   UnpackedExport(archive, scratch)   an archive of such a folder, unpacked while the object lives
//
// The entries of one student in a platform's export (export_names.hpp) are joined. The last attempt
// that has a file counts, and of two uploads of one file the later. Receipts are no uploads, but a
// student who has only a receipt still has a submission.
// REQUIRES for UnpackedExport: os::sandbox_trouble() is empty. bsdtar runs in a sandbox, where it
// can write only to the new folder.
// Thread rule: as os::run_process. A second grader with the same `scratch` waits.
#pragma once

#include <grader/engine/os/file_lock.hpp>
#include <grader/engine/submission/archive.hpp>

#include <filesystem>
#include <string>
#include <vector>

namespace grader {

struct HandedIn {
  std::string name;  // of the student, or of the entry: its bytes, whatever they are
  std::vector<Upload> uploads;
  std::string platform;  // as in ExportEntry; empty for a plain entry
  std::string id;
  bool is_importable = false;
  bool is_late = false;
  std::vector<std::string> superseded;  // entries that a later upload has replaced
  std::string time;                     // "2026-10-01 09:15:00", if the export tells it
  std::string doubt;                    // why it needs review, whatever its files are: "draft"
  std::string reply_to;  // how the name of its feedback has to end, for the platform to deliver it
  std::vector<Upload> typed;  // texts from the platform's editor: they count as written answers
  bool is_typed_late = false;
  std::string stamp;  // of a stored upload, which no longer holds its own

  [[nodiscard]] std::string key() const;  // a plain word for it, the same in a later export
};

// The key that an entry has by itself.
std::string key_of_entry(const std::string& name);

std::vector<HandedIn> handed_in(const std::filesystem::path& folder,
                                const std::filesystem::path& out, bool is_plain = false);

class UnpackedExport {
 public:
  UnpackedExport(const std::filesystem::path& archive, const std::filesystem::path& scratch);
  ~UnpackedExport();
  UnpackedExport(const UnpackedExport&) = delete;
  UnpackedExport& operator=(const UnpackedExport&) = delete;

  // Where the submissions are: inside the archive's only folder, if it has nothing else.
  [[nodiscard]] std::filesystem::path folder() const;

 private:
  std::filesystem::path top_;
  FileLock lock_;
};

}  // namespace grader
