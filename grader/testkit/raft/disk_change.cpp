// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "disk_change.hpp"

#include <algorithm>

namespace testkit::storage {

constexpr std::uint64_t sector_bytes = 512;

void make(std::string& image, const DiskChange& change) {
  if (change.is_truncation) return image.resize(change.offset, '\0');
  if (change.data.empty()) return;
  if (image.size() < change.offset + change.data.size())
    image.resize(change.offset + change.data.size(), '\0');
  image.replace(change.offset, change.data.size(), change.data);
}

std::string fate_text(const DiskChange& change, std::uint64_t kept_bytes) {
  const std::string offset = std::to_string(change.offset);
  if (change.is_truncation)
    return "unsynced truncation to " + offset + (kept_bytes > 0 ? " bytes: kept" : " bytes: lost");
  const std::string write =
      "unsynced write of " + std::to_string(change.data.size()) + " bytes at byte " + offset;
  if (kept_bytes >= change.data.size()) return write + ": kept";
  if (kept_bytes == 0) return write + ": lost";
  return write + ": torn, " + std::to_string(kept_bytes) + " bytes kept";
}

std::uint64_t make_sectors(std::string& image, const DiskChange& change,
                           patina::base::Random& random) {
  if (change.is_truncation) {
    if (!random.chance(1, 2)) return 0;
    make(image, change);
    return 1;
  }
  std::uint64_t kept_bytes = 0;
  const std::uint64_t end = change.offset + change.data.size();
  if (random.chance(1, 2) && image.size() < end) image.resize(end, '\0');
  for (std::uint64_t at = change.offset; at < end;) {
    const std::uint64_t next = std::min(end, (at / sector_bytes + 1) * sector_bytes);
    if (random.chance(1, 2)) {
      make(image, {at, change.data.substr(at - change.offset, next - at), false});
      kept_bytes += next - at;
    }
    at = next;
  }
  return kept_bytes;
}

}  // namespace testkit::storage
