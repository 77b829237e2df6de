// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// PosixDirectory: the files of a real file system, with the contract of patina/storage/file.hpp.
//
// Interface:
//   PosixDirectory::open(path, directory)   creates the folder if it is missing
//
// It relies on these promises of the manual pages:
//   - fdatasync(2) for a file: it also writes the size, and leaves out only the times;
//   - fsync(2) for the directory: "does not necessarily ensure that the entry in the directory
//     containing the file has also reached disk. For that an explicit fsync() on a file descriptor
//     for the directory is also needed." The folder's own name is in its parent, so open() syncs
//     the parent;
//   - readdir(3) returns a null pointer at the end and for an error: only errno tells them apart.
// Invariants: a call that a signal interrupts is repeated. A write is complete, or returns an
// error. list() can't report an error, so after its failure every other call on the directory does.
// Thread rule: each directory belongs to one thread.
#pragma once

#include <patina/storage/file.hpp>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <utility>

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace patina::storage {

namespace detail {

inline Errno errno_now() { return Errno{errno}; }
inline Errno errno_of(int result) { return result == 0 ? Errno::none : errno_now(); }

// Repeats the call until no signal interrupts it.
template <class Call>
auto unbroken(Call&& call) {
  auto result = call();
  while (result < 0 && errno == EINTR) result = call();
  return result;
}

class Descriptor {
 public:
  explicit Descriptor(int number = -1) : number_(number) {}
  Descriptor(Descriptor&& other) noexcept : number_(std::exchange(other.number_, -1)) {}
  Descriptor& operator=(Descriptor other) noexcept {
    return std::swap(number_, other.number_), *this;
  }
  ~Descriptor() {
    if (number_ >= 0) ::close(number_);
  }
  int get() const { return number_; }

 private:
  int number_;
};

}  // namespace detail

class PosixFile final : public File {
 public:
  explicit PosixFile(detail::Descriptor descriptor) : descriptor_(std::move(descriptor)) {}

  Errno read(std::uint64_t offset, std::size_t size, std::string& to) override {
    to.resize(size);
    std::size_t done = 0;
    while (done < size) {
      const ssize_t count = detail::unbroken([&] {
        return ::pread(descriptor_.get(), to.data() + done, size - done,
                       static_cast<off_t>(offset + done));
      });
      if (count < 0) return detail::errno_now();
      if (count == 0) break;
      done += static_cast<std::size_t>(count);
    }
    to.resize(done);
    return Errno::none;
  }

  Errno write(std::uint64_t offset, std::string_view data) override {
    while (!data.empty()) {
      const ssize_t count = detail::unbroken([&] {
        return ::pwrite(descriptor_.get(), data.data(), data.size(), static_cast<off_t>(offset));
      });
      if (count < 0) return detail::errno_now();
      data.remove_prefix(static_cast<std::size_t>(count));
      offset += static_cast<std::uint64_t>(count);
    }
    return Errno::none;
  }

  Errno truncate(std::uint64_t size) override {
    return detail::errno_of(detail::unbroken(
        [&] { return ::ftruncate(descriptor_.get(), static_cast<off_t>(size)); }));
  }
  // Never repeated after an error: the kernel may have dropped the data that it failed to write.
  Errno sync() override { return detail::errno_of(::fdatasync(descriptor_.get())); }
  std::uint64_t size() const override {
    struct stat status {};
    return ::fstat(descriptor_.get(), &status) == 0 ? static_cast<std::uint64_t>(status.st_size)
                                                    : 0;
  }

 private:
  detail::Descriptor descriptor_;
};

class PosixDirectory final : public Directory {
 public:
  [[nodiscard]] static Errno open(const std::string& path,
                                  std::unique_ptr<PosixDirectory>& directory) {
    if (::mkdir(path.c_str(), 0700) != 0 && errno != EEXIST) return detail::errno_now();
    detail::Descriptor opened(::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (opened.get() < 0) return detail::errno_now();
    directory.reset(new PosixDirectory(std::move(opened)));
    return directory->sync_own_name();
  }

  Errno open(std::string_view name, bool create, std::unique_ptr<File>& file) override {
    if (failure_ != Errno::none) return failure_;
    const int flags = O_RDWR | O_CLOEXEC | (create ? O_CREAT : 0);
    detail::Descriptor opened(::openat(folder_.get(), std::string(name).c_str(), flags, 0600));
    if (opened.get() < 0) return detail::errno_now();
    file = std::make_unique<PosixFile>(std::move(opened));
    return Errno::none;
  }

  Errno remove(std::string_view name) override {
    if (failure_ != Errno::none) return failure_;
    return detail::errno_of(::unlinkat(folder_.get(), std::string(name).c_str(), 0));
  }
  Errno rename(std::string_view from, std::string_view to) override {
    if (failure_ != Errno::none) return failure_;
    return detail::errno_of(::renameat(folder_.get(), std::string(from).c_str(), folder_.get(),
                                       std::string(to).c_str()));
  }
  Errno sync() override {
    if (failure_ != Errno::none) return failure_;
    return detail::errno_of(::fsync(folder_.get()));
  }

  Errno read_names(std::vector<std::string>& names) const override {
    names.clear();
    const int again = ::openat(folder_.get(), ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (again < 0) return detail::errno_now();
    const std::unique_ptr<DIR, int (*)(DIR*)> opened(::fdopendir(again), ::closedir);
    if (opened == nullptr) return detail::errno_now();
    errno = 0;
    while (const dirent* const each = ::readdir(opened.get())) {
      const std::string_view name = each->d_name;
      if (name != "." && name != "..") names.emplace_back(name);
      errno = 0;
    }
    if (errno != 0) return detail::errno_now();
    std::sort(names.begin(), names.end());
    return Errno::none;
  }
  std::vector<std::string> list() const override {
    std::vector<std::string> names;
    const Errno result = read_names(names);
    if (result != Errno::none) failure_ = result;
    return names;
  }

 private:
  explicit PosixDirectory(detail::Descriptor folder) : folder_(std::move(folder)) {}

  // Needed even if the folder existed: the process that made it may have been killed before this
  // step.
  Errno sync_own_name() const {
    const detail::Descriptor parent(
        ::openat(folder_.get(), "..", O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    // If the parent may not be read, sync its whole file system.
    if (parent.get() < 0 && errno == EACCES) return detail::errno_of(::syncfs(folder_.get()));
    if (parent.get() < 0) return detail::errno_now();
    if (::fsync(parent.get()) == 0) return Errno::none;
    // The folder is a mount point, and its parent is on a read-only image.
    return errno == EINVAL || errno == EROFS ? Errno::none : detail::errno_now();
  }

  detail::Descriptor folder_;
  mutable Errno failure_ = Errno::none;  // an error of list()
};

}  // namespace patina::storage
