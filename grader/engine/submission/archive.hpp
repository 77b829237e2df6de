// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// What somebody has handed in, as it came: folders, archives and loose files.
//
// Interface:
//   read_uploads(uploads, is_wanted)      every entry of them; the text only of those wanted. The
//                                         entries of "a.zip" inside them are named "a.zip/.."
//   entries_of_tar(bytes, is_wanted)      the entries of a plain tar; archives in it stay packed
//   is_archive_name(name)                 "lab1.zip", "lab1.tar-1.gz"
//   is_unread_folder(name)                is it, or all that is in it, among unread_folders?
//   RefusedError                          it is not taken in, and why: for whoever handed it in
//
// No entry is unpacked to a disk under its name, and no link inside an upload is followed. An
// entry's name is as it was written, and may be anything.
//
// Invariant: memory and time are bounded by the limits below, whatever the bytes say. They hold for
// all uploads and all archives in them together.
// Thread rule: as the file system.
#pragma once

#include <array>
#include <cstddef>
#include <filesystem>
#include <functional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace grader {

inline constexpr std::size_t archive_bytes_max = std::size_t{64} << 20;  // unpacked
inline constexpr std::size_t entries_max = 20'000;
inline constexpr std::size_t file_bytes_max = std::size_t{256} << 10;
inline constexpr int archives_max = 64;
inline constexpr int archive_depth_max = 3;

// What builds, editors and version control leave in a course folder is not read: it may be huge.
// Shell patterns, which match from any folder of a name on.
inline constexpr std::array<const char*, 8> unread_folders = {
    ".git", ".grader", ".cache", ".vs", ".idea", "__MACOSX", "cmake-build-*", "build/*/*"};

class RefusedError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

struct Upload {
  std::string name;            // as the learner named it
  std::filesystem::path path;  // the teacher's word, so it may be a link
};

struct Entry {
  // Folders are left out. `large`: wanted, but over file_bytes_max. `broken`: an archive that can't
  // be read.
  enum class Kind { file, link, other, large, broken };
  std::string name;
  Kind kind = Kind::file;
  std::string text;  // of a wanted file; of a broken archive, the sentence that says why
  // Of a large file, such as a scan. Past archive_bytes_max of them, only their sizes are known.
  std::string large_bytes = {};
  std::size_t large_size = 0;
};

using IsWanted = std::function<bool(std::string_view name)>;
std::vector<Entry> read_uploads(const std::vector<Upload>& uploads, const IsWanted& is_wanted);
std::vector<Entry> entries_of_tar(std::string_view bytes, const IsWanted& is_wanted);
bool is_archive_name(std::string_view name);
bool is_unread_folder(const std::string& name);

}  // namespace grader
