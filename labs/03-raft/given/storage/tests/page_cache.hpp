// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// PageCache: stands between this program and the kernel, and knows which bytes of a folder's files
// would survive if the power went now. SQLite goes through it as well.
//
// Interface:
//   PageCache cache(folder)       from now on; one at a time
//   cache.fail_syncs(true)        each sync of a file fails, and the kernel then calls its pages
//                                 clean: no later sync writes them (Rebello et al., ATC 2020)
//   cache.restart(new_folder)     the process is killed, and another one finds what was written;
//                                 it does so in a new folder, since this process lives on
//   cache.cut_power(new_folder)   the machine loses its power: only what was synced is there
//   cache.fail_listing_after(n)   readdir gives n more entries of a folder, and then an error
//   cache.has_synced(folder)      was there an fsync of this very directory?
// Names count as durable at once. Thread rule: one thread.
#pragma once

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <string>

#include <dirent.h>
#include <dlfcn.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

class PageCache {
 public:
  using Path = std::filesystem::path;

  explicit PageCache(const Path& folder) : folder_(std::filesystem::canonical(folder)) {
    current = this;
  }
  PageCache(const PageCache&) = delete;
  PageCache& operator=(const PageCache&) = delete;
  ~PageCache() { current = nullptr; }

  void fail_syncs(bool fails) { fails_ = fails; }
  void fail_listing_after(int entries) { entries_left_ = entries; }
  bool has_synced(const Path& folder) const {
    struct stat status {};
    return ::stat(folder.c_str(), &status) == 0 && synced_.count(status.st_ino) != 0;
  }

  void restart(const Path& folder) {
    current = nullptr;  // a copy is no write
    for (const auto& each : std::filesystem::directory_iterator(folder_))
      if (each.path().extension() != ".db-shm") std::filesystem::copy(each.path(), folder);
    folder_ = std::filesystem::canonical(folder);
    current = this;
  }
  void cut_power(const Path& folder) {
    current = nullptr;
    for (const auto& [name, file] : files_)
      if (std::filesystem::exists(folder_ / name))
        std::ofstream(folder / name, std::ios::binary) << file.durable;
    current = this;
  }

  void wrote(int descriptor, std::uint64_t offset, std::uint64_t size) {
    File* const file = file_of(descriptor);
    if (file == nullptr || size == 0) return;
    for (std::uint64_t page = offset / page_bytes; page <= (offset + size - 1) / page_bytes; ++page)
      file->dirty.insert(page);
  }

  // Returns whether the sync succeeds.
  bool sync(int descriptor) {
    struct stat status {};
    ::fstat(descriptor, &status);
    synced_.insert(status.st_ino);
    File* const file = file_of(descriptor);
    if (file == nullptr) return true;
    file->durable.resize(static_cast<std::size_t>(status.st_size));
    for (const std::uint64_t page : file->dirty) {
      const std::uint64_t begin = page * page_bytes;
      if (fails_ || begin >= file->durable.size()) continue;
      const std::uint64_t size = std::min(page_bytes, file->durable.size() - begin);
      if (::pread(descriptor, &file->durable[begin], size, static_cast<off_t>(begin)) < 0)
        return false;
    }
    file->dirty.clear();
    return !fails_;
  }

  bool may_list() { return entries_left_ < 0 || entries_left_-- > 0; }

  inline static PageCache* current = nullptr;

 private:
  static constexpr std::uint64_t page_bytes = 4096;
  struct File {
    std::string durable;
    std::set<std::uint64_t> dirty;
  };

  // Null for what is not in the folder, and for directories.
  File* file_of(int descriptor) {
    std::error_code error;
    const Path path =
        std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(descriptor), error);
    if (error || path.parent_path() != folder_ || std::filesystem::is_directory(path, error))
      return nullptr;
    return &files_[path.filename().string()];
  }

  Path folder_;
  std::map<std::string, File> files_;
  std::set<ino_t> synced_;
  bool fails_ = false;
  int entries_left_ = -1;
};

// The program's own definitions come before those of the C library, for its libraries too.
extern "C" {

inline ssize_t write_through(int descriptor, const void* data, std::size_t size, off_t offset) {
  const long count = ::syscall(SYS_pwrite64, descriptor, data, size, offset);
  if (count > 0 && PageCache::current != nullptr)
    PageCache::current->wrote(descriptor, static_cast<std::uint64_t>(offset),
                              static_cast<std::uint64_t>(count));
  return count;
}
ssize_t pwrite(int descriptor, const void* data, std::size_t size, off_t offset) {
  return write_through(descriptor, data, size, offset);
}
ssize_t pwrite64(int descriptor, const void* data, std::size_t size, off_t offset) {
  return write_through(descriptor, data, size, offset);
}

inline int sync_through(long call, int descriptor) {
  if (PageCache::current == nullptr) return static_cast<int>(::syscall(call, descriptor));
  if (PageCache::current->sync(descriptor)) return 0;
  errno = EIO;
  return -1;
}
int fsync(int descriptor) { return sync_through(SYS_fsync, descriptor); }
int fdatasync(int descriptor) { return sync_through(SYS_fdatasync, descriptor); }

dirent* readdir(DIR* opened) {
  using Real = dirent* (*)(DIR*);
  static const Real real = reinterpret_cast<Real>(::dlsym(RTLD_NEXT, "readdir"));
  if (PageCache::current == nullptr || PageCache::current->may_list()) return real(opened);
  errno = EIO;
  return nullptr;
}
}
