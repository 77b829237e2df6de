// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ChecksumVfs: a VFS shim for one connection. It stamps each page that SQLite writes to the
// database file or its WAL (page_stamp.hpp), and verifies each page that SQLite reads.
//
// Interface:
//   vfs.open(path, flags, below, &database)   sqlite3_open_v2 through the VFS named `below`
//   vfs.is_on()          does the file have checksums? Its header says so by its reserved bytes
//   vfs.tolerate()       a bad page is only noted, so that a file's format can be read
//   vfs.enforce()        the file has checksums, and reading a bad page is SQLITE_IOERR_DATA
//   vfs.has_mismatch()   was a bad page read? SQLite hides the errors of automatic checkpoints
//   vfs.is_edited()      while tolerant: another program has written page 1. Checksums are off
//
// Invariants: SQLite's list of VFSs holds the shim only during open(), so it never becomes the
// default that seeds SQLite's random numbers. It outlives its connection.
// See also: SQLite's cksumvfs, whose checksum does not cover the page's number.
// Thread rule: the connection's.
#pragma once

#include <patina/storage/page_stamp.hpp>

#include <string>

#include <sqlite3.h>

namespace patina::storage {

class ChecksumVfs : private sqlite3_vfs {
 public:
  ChecksumVfs() : sqlite3_vfs{} {}

  int open(const std::string& path, int flags, const char* below, sqlite3** database);

  bool is_on() const { return is_on_ && !is_edited_; }
  void tolerate() { is_tolerant_ = true; }
  void enforce() {
    is_on_ = true;
    is_tolerant_ = false;
  }
  bool is_tolerant() const { return is_tolerant_; }
  bool has_mismatch() const { return has_mismatch_; }
  bool is_edited() const { return is_edited_; }

 private:
  class ShimFile;

  static int open_file(sqlite3_vfs* vfs, const char* name, sqlite3_file* place, int flags,
                       int* given);

  // Returns what SQLite hears about the bad page.
  int report_mismatch(PageBytes page, std::uint32_t number);

  sqlite3_vfs* below_ = nullptr;
  bool is_on_ = false;
  bool is_tolerant_ = false;
  bool has_mismatch_ = false;
  bool is_edited_ = false;
};

}  // namespace patina::storage
