// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// CopyProgress: counts keys and bytes, and shows them on standard error once a second.
// Thread rule: one thread.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>

namespace patina::app {

class CopyProgress {
 public:
  // `total` is the number of keys, if that is known.
  explicit CopyProgress(const char* verb, std::uint64_t total = 0) : verb_(verb), total_(total) {}

  void add(const std::string& key, const std::string& value);
  std::uint64_t keys() const { return keys_; }
  std::string text() const;  // "12 keys, 3.4 MB"

 private:
  const char* verb_;
  std::uint64_t total_;
  std::uint64_t keys_ = 0, bytes_ = 0;
  std::chrono::steady_clock::time_point shown_ = std::chrono::steady_clock::now();
};

}  // namespace patina::app
