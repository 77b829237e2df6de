// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// DiskChange: a write or a truncation of a TrialDisk's file, and what a crash leaves of it.
// Thread rule: pure functions.
#pragma once

#include <patina/base/random.hpp>

#include <cstdint>
#include <string>

namespace testkit::storage {

struct DiskChange {
  std::uint64_t offset = 0;
  std::string data;
  bool is_truncation = false;
};

void make(std::string& image, const DiskChange& change);

// Describes how much of an unsynced change has survived a crash. For a write, `kept_bytes` is the
// number of bytes that survived. For a truncation, pass 1 if it survived and 0 if it was lost.
std::string fate_text(const DiskChange& change, std::uint64_t kept_bytes);

// Imitates a torn write: applies a random subset of the change's sectors to `image`. The file may
// grow to its full new size even if sectors are lost. Returns how many bytes were kept.
std::uint64_t make_sectors(std::string& image, const DiskChange& change,
                           patina::base::Random& random);

}  // namespace testkit::storage
