// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The file of `patina backup`, written and read one block at a time.
//
// Format 1 is the line "patina backup 1" and then blocks. Each has three little-endian numbers of
// 32 bits, and then its payload: the payload's size, its CRC-32C, and a CRC-32C of these two and
// the head of the block before. So no block can be lost, repeated or moved unnoticed.
//   first block   the snapshot's timestamp, in decimal digits
//   further ones  keys and values in turn, ascending by key, each behind its size (LEB128)
//   last block    empty
//
// Interface:
//   writer.open(path), begin(timestamp), add(key, value)..., finish()
//   reader.open(path), then next() until it has no rows; rewind() starts over
// Invariant: the writer fills PATH.partial, and renames it only once it is complete and synced.
// Thread rule: one thread.
#pragma once

#include "cli/connect.hpp"

#include <patina/storage/bytes_io.hpp>
#include <patina/storage/posix.hpp>

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace patina::app {

using BackupStep = Result<void, CommandFailure>;

class BackupWriter {
 public:
  BackupWriter() = default;
  BackupWriter(const BackupWriter&) = delete;
  BackupWriter& operator=(const BackupWriter&) = delete;
  ~BackupWriter();  // removes an unfinished file

  BackupStep open(const std::string& path);
  BackupStep begin(const std::string& timestamp);
  BackupStep add(const std::string& key, const std::string& value);
  BackupStep finish();

 private:
  BackupStep write(std::string_view bytes);
  BackupStep write_block(const std::string& payload);
  BackupStep write_rows();

  std::filesystem::path path_, partial_;
  std::optional<storage::PosixFile> file_;  // while partial_ is this writer's
  std::uint64_t offset_ = 0;
  std::string head_;  // of the latest block
  storage::ByteWriter rows_;
  std::size_t row_count_ = 0;
};

class BackupReader {
 public:
  BackupStep open(const std::string& path);
  BackupStep rewind();
  Result<std::vector<std::string>, CommandFailure> next();  // keys and values in turn

  std::uint64_t timestamp() const { return timestamp_; }
  std::uint32_t checksum() const;  // of all blocks so far

 private:
  Result<std::string, CommandFailure> read(std::size_t size);
  Result<std::string, CommandFailure> read_block();
  unexpected<CommandFailure> refuse(const std::string& why) const;
  unexpected<CommandFailure> damaged() const;

  std::string path_;
  std::optional<storage::PosixFile> file_;
  std::uint64_t offset_ = 0;
  std::string head_;
  std::uint64_t timestamp_ = 0;
};

}  // namespace patina::app
