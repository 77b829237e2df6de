// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5k: DiskRetry, a Directory whose files retry after the brief errors of network storage.
//
// A node stops at the first error of its disk. That costs a restart and elections, although the
// volume is usually back a moment later. This layer repeats the operation instead, and reports an
// error only if it persists, or if data is lost. Errors of the directory itself are passed on.
//
// Gain: no node stops while one write or sync in twenty fails. Without errors, the layer adds no
// write and no sync.
// REQUIRES: a file is written through one handle at a time. Thread rule: one thread.
#pragma once

#include <patina/oncall/telemetry.hpp>
#include <patina/storage/crc32c.hpp>
#include <patina/storage/file.hpp>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::oncall {

using storage::Errno;

class RetryingFile final : public storage::File {
 public:
  RetryingFile(std::unique_ptr<storage::File> file, std::string_view name, Telemetry& telemetry)
      : file_(std::move(file)), name_(name), telemetry_(telemetry) {}

  Errno read(std::uint64_t offset, std::size_t size, std::string& to) override {
    return retry("read", [&] { return file_->read(offset, size, to); });
  }

  Errno write(std::uint64_t offset, std::string_view data) override {
    forget(offset, offset + data.size());
    unsynced_.push_back({offset, data.size(), storage::crc32c(data)});
    return retry("write", [&] { return file_->write(offset, data); });
  }

  Errno truncate(std::uint64_t size) override {
    forget(size, UINT64_MAX);
    return retry("truncate", [&] { return file_->truncate(size); });
  }

  Errno sync() override {
    Errno error = file_->sync();
    for (int retries = 0; error == Errno::io && retries < retries_max; ++retries) {
      note_error("sync");
      if (!is_intact()) break;
      error = file_->sync();
    }
    unsynced_.clear();
    return error;
  }

  std::uint64_t size() const override { return file_->size(); }

 private:
  static constexpr int retries_max = 8;

  struct Change {
    std::uint64_t offset;
    std::size_t size;
    std::uint32_t checksum;
  };

  // A full disk does not get better by itself, so only Errno::io is worth another try.
  template <class Operation>
  Errno retry(const char* what, const Operation& operation) {
    Errno error = operation();
    for (int retries = 0; error == Errno::io && retries < retries_max; ++retries) {
      note_error(what);
      error = operation();
    }
    return error;
  }

  // The checksums of earlier writes to these bytes no longer hold.
  void forget(std::uint64_t begin, std::uint64_t end) {
    std::erase_if(unsynced_, [&](const Change& change) {
      return change.offset < end && begin < change.offset + change.size;
    });
  }
  // Does the file still have what was written since the last sync?
  bool is_intact() {
    std::string data;
    for (const Change& change : unsynced_) {
      if (read(change.offset, change.size, data) != Errno::none) return false;
      if (storage::crc32c(data) != change.checksum) return false;
    }
    telemetry_.log(name_ + " is intact");
    return true;
  }

  void note_error(const std::string& what) {
    telemetry_.count("disk_" + what + "_errors");
    telemetry_.log("could not " + what + " " + name_);
  }

  std::unique_ptr<storage::File> file_;
  std::string name_;
  Telemetry& telemetry_;
  std::vector<Change> unsynced_;  // oldest first
};

class DiskRetry final : public storage::Directory {
 public:
  DiskRetry(storage::Directory& next, Telemetry& telemetry) : next_(next), telemetry_(telemetry) {}

  Errno open(std::string_view name, bool create, std::unique_ptr<storage::File>& file) override {
    const Errno error = next_.open(name, create, file);
    if (error != Errno::none) return error;
    file = std::make_unique<RetryingFile>(std::move(file), name, telemetry_);
    return Errno::none;
  }

  Errno remove(std::string_view name) override { return next_.remove(name); }
  Errno rename(std::string_view from, std::string_view to) override {
    return next_.rename(from, to);
  }
  Errno sync() override { return next_.sync(); }
  Errno read_names(std::vector<std::string>& names) const override {
    return next_.read_names(names);
  }
  std::vector<std::string> list() const override { return next_.list(); }

 private:
  storage::Directory& next_;
  Telemetry& telemetry_;
};

}  // namespace patina::oncall
