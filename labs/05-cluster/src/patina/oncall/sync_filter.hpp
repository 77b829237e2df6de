// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Task 5k: SyncFilter, a Directory whose files skip needless syncs.
//
// On network storage every sync is a round trip, even if there is nothing to store. This layer
// remembers whether a file is clean (unchanged since its last successful sync). A sync of a clean
// file reports success without going to the disk.
//
// Gain: a sync that follows a successful one, with no change between them, costs nothing.
// REQUIRES: a file is written through one handle at a time. Thread rule: one thread.
#pragma once

#include <patina/oncall/telemetry.hpp>
#include <patina/storage/file.hpp>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::oncall {

using storage::Errno;

class FilteredFile final : public storage::File {
 public:
  FilteredFile(std::unique_ptr<storage::File> file, std::string_view name, Telemetry& telemetry)
      : file_(std::move(file)), name_(name), telemetry_(telemetry) {}

  Errno read(std::uint64_t offset, std::size_t size, std::string& to) override {
    return file_->read(offset, size, to);
  }

  Errno write(std::uint64_t offset, std::string_view data) override {
    is_clean_ = false;
    return file_->write(offset, data);
  }

  Errno truncate(std::uint64_t size) override {
    is_clean_ = false;
    return file_->truncate(size);
  }

  Errno sync() override {
    if (is_clean_) {
      telemetry_.log("skips a sync of " + name_);
      return Errno::none;
    }
    telemetry_.count("disk_syncs");
    const Errno error = file_->sync();
    is_clean_ = error == Errno::none;
    if (is_clean_) telemetry_.log(name_ + " is clean at " + std::to_string(size()) + " bytes");
    return error;
  }

  std::uint64_t size() const override { return file_->size(); }

 private:
  std::unique_ptr<storage::File> file_;
  std::string name_;
  Telemetry& telemetry_;
  bool is_clean_ = false;
};

class SyncFilter final : public storage::Directory {
 public:
  SyncFilter(storage::Directory& next, Telemetry& telemetry) : next_(next), telemetry_(telemetry) {}

  Errno open(std::string_view name, bool create, std::unique_ptr<storage::File>& file) override {
    const Errno error = next_.open(name, create, file);
    if (error != Errno::none) return error;
    file = std::make_unique<FilteredFile>(std::move(file), name, telemetry_);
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
