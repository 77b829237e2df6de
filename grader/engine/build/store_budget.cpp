// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The disk budget that the object stores of all build modes share, and the members of ObjectStore
// that enforce it by evicting the least recently used entries.
#include <grader/engine/build/object_store.hpp>
#include <grader/engine/os/file_lock.hpp>

#include <algorithm>
#include <chrono>
#include <list>
#include <tuple>
#include <utility>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr std::uintmax_t stored_bytes_max = std::uintmax_t{1} << 30;  // of objects and programs
// A task has up to four precompiled headers of its own, of 90 to 250 MB each.
constexpr std::uintmax_t precompiled_bytes_max = std::uintmax_t{2} << 30;
// Entries that were used this recently are kept, because a grader may still be running the program.
constexpr auto recent_use = std::chrono::minutes(10);

struct StoredEntry {
  fs::path path;
  fs::file_time_type used;
  std::uintmax_t bytes = 0;
  bool is_kept = false;  // never evicted, even if the store is over budget
};

void add_entries(const fs::path& folder, fs::file_time_type kept_since,
                 std::vector<StoredEntry>& entries) {
  std::error_code gone;  // another mode's build may remove a folder while this one reads it
  for (fs::recursive_directory_iterator file(folder, gone), end; file != end;
       file.increment(gone)) {
    StoredEntry entry{file->path(), file->last_write_time(gone), file->file_size(gone)};
    entry.is_kept = entry.used >= kept_since;
    if (!gone) entries.push_back(std::move(entry));
  }
}

// Returns the entries to evict. Entries with `is_kept` are counted against the budget first, and
// then the others, most recently used first. Those others that no longer fit are evicted.
std::vector<fs::path> beyond_budget(std::vector<StoredEntry> entries, std::uintmax_t bytes_max) {
  std::sort(entries.begin(), entries.end(), [](const auto& a, const auto& b) {
    return std::tie(a.is_kept, a.used) > std::tie(b.is_kept, b.used);
  });
  std::vector<fs::path> surplus;
  std::uintmax_t bytes = 0;
  for (const StoredEntry& entry : entries) {
    bytes += entry.bytes;
    if (bytes > bytes_max && !entry.is_kept) surplus.push_back(entry.path);
  }
  return surplus;
}

// Maps the build folder of each mode to a time: entries used since then are never evicted. Only the
// plain mode has such a time, because previews are built there.
std::map<fs::path, fs::file_time_type> modes_beside(const fs::path& folder,
                                                    fs::file_time_type kept_since) {
  const fs::path build = folder.parent_path();
  return {{build / build_folder(Sanitize::none), kept_since},
          {build / build_folder(Sanitize::asan), fs::file_time_type::max()},
          {build / build_folder(Sanitize::tsan), fs::file_time_type::max()}};
}

}  // namespace

// A precompiled header can be removed at any time: the compiler then reads the plain header.
void ObjectStore::trim_precompiled() const {
  std::vector<StoredEntry> entries;
  for (const auto& [mode, kept_since] : modes_beside(folder_, kept_since_))
    add_entries(mode / "store/preludes", kept_since, entries);
  std::erase_if(entries, [](const StoredEntry& entry) { return entry.path.extension() != ".gch"; });
  std::error_code gone;
  for (const fs::path& file : beyond_budget(std::move(entries), precompiled_bytes_max))
    fs::remove(file, gone);
}

// If another grader is building in the folder of some mode (plain, asan or tsan), that folder is
// skipped. The other grader calls trim() itself when it is done.
void ObjectStore::trim(fs::file_time_type began) const {
  trim_precompiled();
  std::list<FileLock> locks;
  std::vector<StoredEntry> entries;
  for (const auto& [mode, kept_since] : modes_beside(folder_, kept_since_)) {
    if (mode != folder_ && !locks.emplace_back(mode / "grader.lock", std::try_to_lock).is_held())
      continue;
    for (const char* const kind : {"store/objects", "store/programs"})
      add_entries(mode / kind, std::min(kept_since, began - recent_use), entries);
  }
  std::error_code kept;
  for (const fs::path& file : beyond_budget(std::move(entries), stored_bytes_max)) {
    fs::remove(file, kept);
    fs::remove(file.parent_path(), kept);  // succeeds only if the folder is now empty
  }
}

}  // namespace grader
