// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/checksum_vfs.hpp>

#include <algorithm>
#include <cstring>
#include <new>
#include <optional>

namespace patina::storage {

// Wraps the database file or its WAL. The underlying VFS's file object lies directly after this
// object, in the same block of memory, which SQLite allocates.
class ChecksumVfs::ShimFile final : public sqlite3_file {
 public:
  ShimFile(ChecksumVfs& vfs, bool is_wal) : sqlite3_file{&methods}, vfs_(vfs), is_wal_(is_wal) {}

  sqlite3_file* below() { return reinterpret_cast<sqlite3_file*>(this + 1); }

 private:
  using Offset = sqlite3_int64;
  static constexpr int page_size = page_bytes;
  static constexpr int header_size = frame_header_bytes;
  static constexpr int file_header_size = 100;
  static constexpr int reserved_bytes_offset = 20;
  static constexpr int salts_offset = 16;
  static constexpr std::size_t pending_bytes_max = 120'000;  // unix VFS: under 128 KiB per write

  // Returns the number (from 1) of the WAL frame that begins at `offset`, or 0 if none does.
  static std::uint32_t frame_at(Offset offset) {
    constexpr Offset first = wal_header_bytes;
    constexpr Offset size = frame_bytes;
    if (offset < first || (offset - first) % size != 0) return 0;
    return static_cast<std::uint32_t>((offset - first) / size + 1);
  }
  static std::uint32_t page_at(Offset offset) {
    return static_cast<std::uint32_t>(offset / page_size + 1);
  }

  std::span<char, page_bytes> page() { return std::span(frame_).last<page_bytes>(); }
  int read_below(void* to, int size, Offset offset) {
    if (const int code = write_pending(); code != SQLITE_OK) return code;
    const int code = below()->pMethods->xRead(below(), to, size, offset);
    // SQLite would report EIO as a corrupt file. Report a read error, since a retry may succeed.
    return code == SQLITE_IOERR_CORRUPTFS ? SQLITE_IOERR_READ : code;
  }
  // SQLite writes each WAL frame with two system calls. To save calls, this function buffers the
  // frames of a transaction, except the last, and writes them together. That is safe, because no
  // other connection reads a frame before the transaction's last frame is written.
  int write_below(const void* from, int size, Offset offset) {
    const bool follows = offset == pending_at_ + std::ssize(pending_);
    if (!may_wait_ || !follows || pending_.size() >= pending_bytes_max)
      if (const int code = write_pending(); code != SQLITE_OK) return code;
    if (!may_wait_) return below()->pMethods->xWrite(below(), from, size, offset);
    if (pending_.empty()) pending_at_ = offset;
    pending_.append(static_cast<const char*>(from), static_cast<std::size_t>(size));
    return SQLITE_OK;
  }
  int write_pending() {
    if (pending_.empty()) return SQLITE_OK;
    const int size = static_cast<int>(pending_.size());
    const int code = below()->pMethods->xWrite(below(), pending_.data(), size, pending_at_);
    pending_.clear();
    return code;
  }

  // Turns checksums on if the file's header says that each page reserves room for a PageStamp. It
  // never turns them off, because a damaged header must not disable them.
  void notice_header(const void* bytes, int size, Offset offset) {
    if (offset != 0 || size < file_header_size) return;
    if (static_cast<const char*>(bytes)[reserved_bytes_offset] == sizeof(PageStamp))
      vfs_.is_on_ = true;
  }

  int read_database(void* to, int size, Offset offset) {
    const bool is_header = offset == 0 && size <= file_header_size;
    if (!vfs_.is_on() || is_header || offset % page_size != 0) {
      const int code = read_below(to, size, offset);
      if (code == SQLITE_OK) notice_header(to, size, offset);
      return code;
    }
    // The whole page is verified, even where SQLite 3.45 reads only a part of an overflow page.
    const int code = read_below(page().data(), page_size, offset);
    if (code != SQLITE_OK && code != SQLITE_IOERR_SHORT_READ) return code;
    std::memset(to, 0, static_cast<std::size_t>(size));
    std::memcpy(to, page().data(), static_cast<std::size_t>(std::min(size, page_size)));
    if (size <= page_size && is_intact(page(), page_at(offset))) return SQLITE_OK;
    return vfs_.report_mismatch(page(), page_at(offset));
  }

  int write_database(const void* from, int size, Offset offset) {
    notice_header(from, size, offset);
    if (!vfs_.is_on() || size != page_size) return write_below(from, size, offset);
    std::memcpy(page().data(), from, page_bytes);
    stamp_page(page(), page_at(offset), stamp_of(page()).origin);
    return write_below(page().data(), size, offset);
  }

  int read_salt() {
    char bytes[8];
    const int code = read_below(bytes, sizeof bytes, salts_offset);
    if (code == SQLITE_OK) salt_ = salt_at(bytes);
    return code == SQLITE_IOERR_SHORT_READ ? SQLITE_OK : code;
  }

  // SQLite's own frame checksum does not depend on the stamp. If a crash has left only the stamp
  // half written, recovery would therefore keep the frame. This function corrupts SQLite's checksum
  // in the copy that it returns, so that recovery treats such a frame as the end of the WAL.
  int read_for_recovery(char* to, Offset offset) {
    constexpr int frame_salts_offset = 8;
    constexpr int checksum_offset = 16;
    const int code = read_below(to, frame_bytes, offset);
    const PageBytes read(to + header_size, page_bytes);
    const std::uint32_t position = salt_at(to + frame_salts_offset) + frame_at(offset);
    if (stamp_of(read).origin.position != position || !is_intact(read, big_endian_at(to)))
      to[checksum_offset] = static_cast<char>(~to[checksum_offset]);
    return code;
  }

  int read_wal(void* to, int size, Offset offset) {
    if (vfs_.is_on() && size == frame_bytes && frame_at(offset) != 0)
      return read_for_recovery(static_cast<char*>(to), offset);
    const std::uint32_t frame = frame_at(offset - header_size);
    if (!vfs_.is_on() || size != page_size || frame == 0) return read_below(to, size, offset);
    int code = read_below(frame_.data(), frame_bytes, offset - header_size);
    if (code != SQLITE_OK && code != SQLITE_IOERR_SHORT_READ) return code;
    std::memcpy(to, page().data(), page_bytes);
    const std::uint32_t salt = stamp_of(page()).origin.position - frame;
    code = salt == salt_ ? SQLITE_OK : read_salt();  // the writer may have restarted the WAL
    if (code != SQLITE_OK) return code;
    const std::uint32_t number = big_endian_at(frame_.data());
    if (salt == salt_ && is_intact(page(), number)) return SQLITE_OK;
    return vfs_.report_mismatch(page(), number);
  }

  int write_wal(const void* from, int size, Offset offset) {
    const char* const bytes = static_cast<const char*>(from);
    if (offset == 0 && size == wal_header_bytes) {
      salt_ = salt_at(bytes + salts_offset);
      announced_frame_ = committed_frames_ = synced_frames_ = 0;
      may_wait_ = false;
    } else if (size == header_size && frame_at(offset) != 0) {
      announced_frame_ = frame_at(offset);
      announced_page_ = big_endian_at(bytes);
      const bool is_commit = big_endian_at(bytes + 4) != 0;
      if (is_commit) committed_frames_ = announced_frame_;
      may_wait_ = !is_commit && vfs_.is_on();
    } else if (vfs_.is_on() && size == page_size && frame_at(offset - header_size) != 0) {
      return write_frame(bytes, offset);
    }
    return write_below(from, size, offset);
  }

  int write_frame(const char* bytes, Offset offset) {
    const std::uint32_t frame = frame_at(offset - header_size);
    if (const int code = salt_ ? SQLITE_OK : read_salt(); code != SQLITE_OK) return code;
    std::uint32_t number = announced_page_;
    if (frame != announced_frame_) {  // a large transaction may rewrite one of its earlier frames
      const int code = read_below(frame_.data(), header_size, offset - header_size);
      if (code != SQLITE_OK) return code;
      number = big_endian_at(frame_.data());
    }
    std::memcpy(page().data(), bytes, page_bytes);
    stamp_page(page(), number, {salt_.value_or(0) + frame, synced_frames_});
    return write_below(page().data(), page_size, offset);
  }

  static ShimFile& of(sqlite3_file* file) { return static_cast<ShimFile&>(*file); }

  static int read(sqlite3_file* file, void* to, int size, Offset offset) {
    ShimFile& self = of(file);
    return self.is_wal_ ? self.read_wal(to, size, offset) : self.read_database(to, size, offset);
  }
  static int write(sqlite3_file* file, const void* from, int size, Offset offset) {
    ShimFile& self = of(file);
    return self.is_wal_ ? self.write_wal(from, size, offset)
                        : self.write_database(from, size, offset);
  }
  static int sync(sqlite3_file* file, int flags) {
    const int code = pass_after_writes<&sqlite3_io_methods::xSync>(file, flags);
    if (code == SQLITE_OK) of(file).synced_frames_ = of(file).committed_frames_;
    return code;
  }
  // Always reports POWERSAFE_OVERWRITE, which is SQLite's default. Without that flag, a commit
  // splits the write of a frame at a sector boundary.
  static int characteristics(sqlite3_file* file) {
    // This is SQLITE_IOCAP_SUBPAGE_READ, which older headers lack. The flag is cleared, because a
    // read of a part of a page could bypass the checksum.
    constexpr int subpage_read = 0x8000;
    const int below = pass<&sqlite3_io_methods::xDeviceCharacteristics, int>(file);
    return (below & ~subpage_read) | SQLITE_IOCAP_POWERSAFE_OVERWRITE;
  }
  static int close(sqlite3_file* file) {
    const int code = pass<&sqlite3_io_methods::xClose, int>(file);
    // Free the buffer, because SQLite runs no destructor. The frames in it were never committed.
    std::string().swap(of(file).pending_);
    return code;
  }
  template <auto method, class... Arguments>
  static int pass_after_writes(sqlite3_file* file, Arguments... arguments) {
    const int code = of(file).write_pending();
    return code != SQLITE_OK ? code : pass<method, int>(file, arguments...);
  }
  template <auto method, class Returned, class... Arguments>
  static Returned pass(sqlite3_file* file, Arguments... arguments) {
    sqlite3_file* const below = of(file).below();
    return (below->pMethods->*method)(below, arguments...);
  }

  static const sqlite3_io_methods methods;

  ChecksumVfs& vfs_;
  const bool is_wal_;
  std::optional<std::uint32_t> salt_;
  std::uint32_t announced_frame_ = 0;  // the frame whose header was written last
  std::uint32_t announced_page_ = 0;
  std::uint32_t committed_frames_ = 0;
  std::uint32_t synced_frames_ = 0;
  bool may_wait_ = false;  // the current frame is not a commit frame, so it may be buffered
  Offset pending_at_ = 0;
  std::string pending_;
  std::array<char, frame_bytes> frame_{};
};

const sqlite3_io_methods ChecksumVfs::ShimFile::methods = {
    .iVersion = 2,  // without memory-mapped files, whose reads would bypass the shim
    .xClose = close,
    .xRead = read,
    .xWrite = write,
    .xTruncate = pass_after_writes<&sqlite3_io_methods::xTruncate>,
    .xSync = sync,
    .xFileSize = pass_after_writes<&sqlite3_io_methods::xFileSize>,
    .xLock = pass<&sqlite3_io_methods::xLock>,
    .xUnlock = pass<&sqlite3_io_methods::xUnlock>,
    .xCheckReservedLock = pass<&sqlite3_io_methods::xCheckReservedLock>,
    .xFileControl = pass<&sqlite3_io_methods::xFileControl>,
    .xSectorSize = pass<&sqlite3_io_methods::xSectorSize>,
    .xDeviceCharacteristics = characteristics,
    .xShmMap = pass<&sqlite3_io_methods::xShmMap>,
    .xShmLock = pass<&sqlite3_io_methods::xShmLock>,
    .xShmBarrier = pass<&sqlite3_io_methods::xShmBarrier>,
    .xShmUnmap = pass<&sqlite3_io_methods::xShmUnmap>,
    .xFetch = nullptr,
    .xUnfetch = nullptr,
};

int ChecksumVfs::open(const std::string& path, int flags, const char* below, sqlite3** database) {
  below_ = sqlite3_vfs_find(below);
  if (below_ == nullptr) return SQLITE_CANTOPEN;
  const std::string name = "checksums-" + std::to_string(reinterpret_cast<std::uintptr_t>(this));
  // Copy the underlying VFS, and override xOpen. Its other functions work on the copy too,
  // because they find their state through the copied pointer pAppData.
  static_cast<sqlite3_vfs&>(*this) = *below_;
  szOsFile += static_cast<int>(sizeof(ShimFile));
  zName = name.c_str();
  xOpen = open_file;
  sqlite3_vfs_register(this, 0);
  const int code = sqlite3_open_v2(path.c_str(), database, flags, zName);
  sqlite3_vfs_unregister(this);
  zName = below_->zName;
  return code;
}

int ChecksumVfs::open_file(sqlite3_vfs* vfs, const char* name, sqlite3_file* place, int flags,
                           int* given) {
  ChecksumVfs& self = static_cast<ChecksumVfs&>(*vfs);
  if ((flags & (SQLITE_OPEN_MAIN_DB | SQLITE_OPEN_WAL)) == 0)
    return self.below_->xOpen(self.below_, name, place, flags, given);
  ShimFile* const file = new (place) ShimFile(self, (flags & SQLITE_OPEN_WAL) != 0);
  file->below()->pMethods = nullptr;
  const int code = self.below_->xOpen(self.below_, name, file->below(), flags, given);
  if (file->below()->pMethods == nullptr) file->pMethods = nullptr;  // nothing to close
  return code;
}

int ChecksumVfs::report_mismatch(PageBytes page, std::uint32_t number) {
  has_mismatch_ = true;
  if (!is_tolerant_) return SQLITE_IOERR_DATA;
  if (number == 1 && !is_intact(page, 1) && is_edited_by_other(page)) is_edited_ = true;
  return SQLITE_OK;
}

}  // namespace patina::storage
