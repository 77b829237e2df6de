// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// A write-ahead log for task 3k, so that you need not repeat task 3c. You may use your own instead.
//
//   Journal journal(host.files())
//   journal.recovered()       the records written before this restart, oldest first
//   journal.append(record)    a record may contain any bytes
//   journal.sync()            makes all appended records durable. It does no I/O if nothing was
//                             appended since the last sync
//
// A crash keeps all synced records, and perhaps the first few unsynced ones. Each record is
// recovered whole or not at all.
// Thread rule: one thread.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/storage/crc32c.hpp>
#include <patina/storage/file.hpp>

#include <cstring>

namespace patina::store {

class Journal {
 public:
  explicit Journal(storage::Directory& files, std::string_view name = "journal") {
    expect_ok(files.open(name, true, file_));
    expect_ok(files.sync());
    std::string bytes;
    expect_ok(file_->read(0, file_->size(), bytes));
    const std::size_t intact = recover(bytes);
    if (intact == bytes.size()) return;
    expect_ok(file_->truncate(intact));
    expect_ok(file_->sync());
  }

  const std::vector<std::string>& recovered() const { return recovered_; }

  void append(std::string_view record) {
    const Header header{static_cast<std::uint32_t>(record.size()), checksum_of(record)};
    unwritten_.append(reinterpret_cast<const char*>(&header), sizeof header).append(record);
  }

  void sync() {
    if (unwritten_.empty()) return;
    expect_ok(file_->write(file_->size(), unwritten_));
    expect_ok(file_->sync());
    unwritten_.clear();
  }

 private:
  struct Header {
    std::uint32_t size;
    std::uint32_t checksum;
  };

  // The CRC is inverted, because the CRC of no bytes is 0: a sector of zeros would otherwise be
  // read as a series of valid empty records.
  static std::uint32_t checksum_of(std::string_view record) { return ~storage::crc32c(record); }

  static void expect_ok(storage::Errno error) {
    PATINA_ASSERT(error == storage::Errno::none, "the disks of task 3k do not fail");
  }

  // Fills recovered_, and returns the size of the prefix of `bytes` that consists of intact
  // records.
  std::size_t recover(std::string_view bytes) {
    std::size_t offset = 0;
    for (Header header{}; offset + sizeof header <= bytes.size();) {
      std::memcpy(&header, bytes.data() + offset, sizeof header);
      const std::string_view record = bytes.substr(offset + sizeof header, header.size);
      if (record.size() != header.size || checksum_of(record) != header.checksum) break;
      recovered_.emplace_back(record);
      offset += sizeof header + header.size;
    }
    return offset;
  }

  std::unique_ptr<storage::File> file_;
  std::vector<std::string> recovered_;
  std::string unwritten_;
};

}  // namespace patina::store
