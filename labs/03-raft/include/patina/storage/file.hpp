// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The interface to files for a log store. Written data is durable only after sync.
//
// Interface:
//   Directory   open, remove, rename, read_names (list), sync
//   File        read, write, truncate, size, sync
//   Errno       none, or the system's errno. The usual ones have names: not_found, no_space, io. A
//               real disk returns others too, such as Errno{EACCES}
//
// Contract: POSIX says little about crashes (Pillai et al., OSDI 2014), so rely only on this:
//   - written data is durable only when File::sync has returned without an error. A crash before
//     that loses the data, keeps it, or keeps a part: any first part, and any sectors of 512 bytes;
//   - a new, removed or renamed file is durable only after Directory::sync;
//   - rename replaces the target in one step: after a crash, the name has the old file or the new
//     one;
//   - after an error from sync, all data since the last successful sync may be lost. A second call
//     does not bring it back;
//   - after such an error a read may still show the data, because the kernel keeps the pages and
//     calls them clean (Rebello et al., ATC 2020). This is also true for the next process: data
//     that it reads is surely on the disk only after it has written and synced the data again.
// Errors are plain values and not a Result, because the simulator, which also implements this
// interface, does not use the labs.
// Thread rule: each directory belongs to one thread.
#pragma once

#include <cerrno>
#include <cstdint>
#include <cstring>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace patina::storage {

enum class Errno : int { none = 0, not_found = ENOENT, no_space = ENOSPC, io = EIO };

inline std::string_view name_of(Errno error) {
  switch (error) {
    case Errno::none: return "none";
    case Errno::not_found: return "not found";
    case Errno::no_space: return "no space";
    case Errno::io: return "input/output";
  }
  return std::strerror(static_cast<int>(error));
}

// Is the disk full, or its user's quota?
inline bool is_full(Errno error) { return error == Errno::no_space || error == Errno{EDQUOT}; }

class File {
 public:
  virtual ~File() = default;

  // Reads up to `size` bytes at `offset` into `to`; returns fewer only at the end of the file.
  [[nodiscard]] virtual Errno read(std::uint64_t offset, std::size_t size, std::string& to) = 0;
  // Writes all of `data` at `offset`, also beyond the end (the gap reads as zeros). After an error,
  // any part of the data may be written.
  [[nodiscard]] virtual Errno write(std::uint64_t offset, std::string_view data) = 0;
  [[nodiscard]] virtual Errno truncate(std::uint64_t size) = 0;
  [[nodiscard]] virtual Errno sync() = 0;
  virtual std::uint64_t size() const = 0;
};

class Directory {
 public:
  virtual ~Directory() = default;

  // Opens `name`. If the file is missing, creates it if `create`, and returns not_found otherwise.
  // An open file stays usable after its name is removed.
  [[nodiscard]] virtual Errno open(std::string_view name, bool create,
                                   std::unique_ptr<File>& file) = 0;
  [[nodiscard]] virtual Errno remove(std::string_view name) = 0;
  [[nodiscard]] virtual Errno rename(std::string_view from, std::string_view to) = 0;
  [[nodiscard]] virtual Errno sync() = 0;
  // The names, ascending. After an error some may be missing, and a store must not use the list: it
  // could take a node that has voted for a new node.
  [[nodiscard]] virtual Errno read_names(std::vector<std::string>& names) const {
    names = list();
    return Errno::none;
  }
  // Does the same, for callers that need not know about errors.
  virtual std::vector<std::string> list() const = 0;
};

}  // namespace patina::storage
