// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Writes and reads the files of `patina backup`, one block at a time.
//
// Format 2 is the line "patina backup 2", followed by blocks. A block is a head and a payload. The
// head has three little-endian 32-bit numbers: the payload's size, the payload's CRC-32C, and a
// CRC-32C of those two numbers and the previous block's head. The heads thus form a chain, so a
// lost, repeated or moved block is detected. The payloads are:
//   first block   the snapshot's timestamp, a space and the cluster's id, in decimal digits
//   further ones  alternating keys and values, sorted by key, each prefixed with its size (LEB128)
//   last block    empty
// Format 1, which version 0.4.0 wrote, begins with "patina backup 1", and has only the timestamp in
// its first block.
//
// Interface:
//   BackupWriter writer(descriptor, name); begin(origin), add(key, value)..., finish()
//   reader.open(path), then next() until it has no rows. A path may be "-", or a pipe
//   reader.open_for_two_passes(path)   the same; after the last block, rewind() starts over
// Thread rule: one thread.
#pragma once

#include "backup_io.hpp"

#include <patina/storage/bytes_io.hpp>

#include <optional>
#include <string>
#include <vector>

namespace patina::app {

struct BackupOrigin {
  std::uint64_t timestamp = 0;
  std::uint64_t cluster_id = 0;  // 0: unknown

  std::string time_text() const;
};

class BackupWriter {
 public:
  BackupWriter(int file, std::string name) : file_(file), name_(std::move(name)) {}

  BackupStep begin(const BackupOrigin& origin);
  BackupStep add(const std::string& key, const std::string& value);
  BackupStep finish();

 private:
  BackupStep write(std::string_view bytes);
  BackupStep write_block(const std::string& payload);
  BackupStep write_rows();

  int file_;
  std::string name_;
  std::string head_;  // the head of the block that was written last
  storage::ByteWriter rows_;
  std::size_t row_count_ = 0;
};

class BackupReader {
 public:
  BackupStep open(const std::string& path);
  BackupStep open_for_two_passes(const std::string& path);
  BackupStep rewind();
  Result<std::vector<std::string>, CommandFailure> next();  // alternating keys and values

  const std::string& name() const { return name_; }
  bool looks_like_backup() const { return looks_like_backup_; }  // judged by the first line only
  const BackupOrigin& origin() const { return origin_; }
  std::uint32_t checksum() const;  // of all blocks so far

 private:
  BackupStep open_descriptor(const std::string& path);
  BackupStep read_origin();
  Result<std::string, CommandFailure> read(std::size_t size);
  Result<std::string, CommandFailure> read_block();
  unexpected<CommandFailure> refuse(const std::string& why) const;
  unexpected<CommandFailure> damaged() const;

  std::string name_;
  BackupDescriptor file_;
  std::optional<BackupDescriptor> spool_;  // gets a copy of all that is read from a pipe
  std::uint64_t offset_ = 0;
  std::string head_;
  BackupOrigin origin_;
  bool looks_like_backup_ = false;
};

}  // namespace patina::app
