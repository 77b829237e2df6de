// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "copy_progress.hpp"

#include <iostream>

namespace patina::app {

void CopyProgress::add(const std::string& key, const std::string& value) {
  ++keys_;
  bytes_ += key.size() + value.size();
  const auto now = std::chrono::steady_clock::now();
  if (now - shown_ < std::chrono::seconds(1)) return;
  shown_ = now;
  const std::string share = total_ == 0 ? "" : " (" + std::to_string(100 * keys_ / total_) + " %)";
  std::cerr << verb_ + (": " + text()) + share + "\n";
}

std::string CopyProgress::text() const {
  const std::uint64_t tenths = (bytes_ + 50'000) / 100'000;
  return std::to_string(keys_) + (keys_ == 1 ? " key, " : " keys, ") + std::to_string(tenths / 10) +
         "." + std::to_string(tenths % 10) + " MB";
}

}  // namespace patina::app
