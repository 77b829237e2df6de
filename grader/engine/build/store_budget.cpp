// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// How much of the disk the object store may take: the parts of ObjectStore that remove the least
// recently used entries.
#include <grader/course/text.hpp>
#include <grader/engine/build/object_store.hpp>

#include <algorithm>
#include <chrono>
#include <utility>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr std::uintmax_t stored_bytes_max = std::uintmax_t{1} << 30;  // of objects and programs
// A task has up to four precompiled headers of its own, of 90 to 250 MB each.
constexpr std::uintmax_t precompiled_bytes_max = std::uintmax_t{2} << 30;
constexpr auto recent_use = std::chrono::minutes(10);  // a grader may still be running it

struct StoredEntry {
  fs::path path;
  fs::file_time_type used;
  std::uintmax_t bytes = 0;
};

std::vector<StoredEntry> newest_first(const std::vector<fs::path>& files) {
  std::vector<StoredEntry> entries;
  for (const fs::path& file : files) {
    std::error_code gone;
    StoredEntry entry{file, fs::last_write_time(file, gone), fs::file_size(file, gone)};
    if (!gone) entries.push_back(std::move(entry));
  }
  std::sort(entries.begin(), entries.end(), [](auto& a, auto& b) { return a.used > b.used; });
  return entries;
}

}  // namespace

// A compiler that misses a precompiled header reads the header itself, so any may go at any time.
void ObjectStore::trim_precompiled() const {
  std::vector<fs::path> files = files_under(shared_ / "preludes");
  std::erase_if(files, [](const fs::path& file) { return file.extension() != ".gch"; });
  std::uintmax_t bytes = 0;
  for (const StoredEntry& entry : newest_first(files)) {
    bytes += entry.bytes;
    std::error_code gone;
    if (bytes > precompiled_bytes_max) fs::remove(entry.path, gone);
  }
}

void ObjectStore::trim(fs::file_time_type began) const {
  std::vector<fs::path> files = files_under(shared_ / "objects");
  for (fs::path& program : files_under(shared_ / "programs")) files.push_back(std::move(program));
  const auto recently = began - recent_use;
  std::uintmax_t bytes = 0;
  for (const StoredEntry& entry : newest_first(files)) {
    bytes += entry.bytes;
    if (bytes <= stored_bytes_max || entry.used > recently) continue;
    std::error_code kept;
    fs::remove(entry.path, kept);
    fs::remove(entry.path.parent_path(), kept);  // a program's own folder
  }
}

}  // namespace grader
