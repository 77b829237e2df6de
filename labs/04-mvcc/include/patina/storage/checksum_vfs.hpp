// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// ChecksumVfs: a wrapper (shim) around the VFS, SQLite's file layer, for one connection. It adds a
// checksum stamp (page_stamp.hpp) to each page that SQLite writes to the database file or its WAL,
// and verifies each page that SQLite reads.
//
// Interface:
//   vfs.open(path, flags, below, &database)   sqlite3_open_v2 through the VFS named `below`
//   vfs.is_on()          does the file have checksums? It does if its header reserves room for a
//                        stamp in each page
//   vfs.tolerate()       from now on, reading a bad page succeeds, and only sets has_mismatch().
//                        This lets the caller read the file's format first
//   vfs.enforce()        turns checksums on; reading a bad page then fails with SQLITE_IOERR_DATA
//   vfs.has_mismatch()   was a bad page read? Check this even after a successful call, because
//                        SQLite hides the errors of automatic checkpoints
//   vfs.is_edited()      after tolerate(): has another program written page 1? If so, checksums
//                        are off
//
// Invariants: the shim is registered with SQLite only during open(), so it never becomes the
// default VFS. That matters because SQLite seeds its random numbers from the default VFS. The shim
// outlives its connection.
// See also: SQLite's cksumvfs, whose checksum does not cover the page's number.
// Thread rule: use it only on the thread that uses the connection.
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

  // Records a bad page, and returns the result code that SQLite gets for the read.
  int report_mismatch(PageBytes page, std::uint32_t number);

  sqlite3_vfs* below_ = nullptr;
  bool is_on_ = false;
  bool is_tolerant_ = false;
  bool has_mismatch_ = false;
  bool is_edited_ = false;
};

}  // namespace patina::storage
