// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/wal_audit.hpp>

#include <algorithm>
#include <vector>

namespace patina::storage {

namespace {

// Returns how many frames SQLite's recovery has kept. That is the field mxFrame of the WAL's index
// (sqlite.org/walformat.html, 2.1).
std::uint32_t kept_frames(SqliteConnection& connection) {
  constexpr int block_bytes = 32768;
  sqlite3_file* database = nullptr;
  sqlite3_file_control(connection.get(), "main", SQLITE_FCNTL_FILE_POINTER, &database);
  volatile void* index = nullptr;
  connection.is_ok(database->pMethods->xShmMap(database, 0, block_bytes, 0, &index), "open");
  return index != nullptr ? static_cast<volatile std::uint32_t*>(index)[4] : 0;
}

struct WalFile {
  sqlite3_file* file = nullptr;
  sqlite3_int64 size = 0;  // 0 also if there is no WAL, and after an error
};

WalFile wal_of(SqliteConnection& connection) {
  WalFile wal;
  sqlite3_file_control(connection.get(), "main", SQLITE_FCNTL_JOURNAL_POINTER, &wal.file);
  if (wal.file == nullptr || wal.file->pMethods == nullptr) return {};
  const int code = wal.file->pMethods->xFileSize(wal.file, &wal.size);
  return connection.is_ok(code, "open") ? wal : WalFile{};
}

class WalAudit {
 public:
  WalAudit(SqliteConnection& connection, sqlite3_file* wal) : connection_(connection), wal_(wal) {
    sqlite3_file_control(connection.get(), "main", SQLITE_FCNTL_FILE_POINTER, &database_);
  }

  bool is_damaged() {
    const std::uint32_t kept = kept_frames(connection_);
    const std::optional<std::uint32_t> salt = salt_in_header();
    const std::vector<Frame> dropped = intact_frames_after(kept, salt);
    // Has a checkpoint already copied the last dropped frames into the database file? Check the
    // last two, because the damage may have affected the very last one.
    const auto last = dropped.end() - std::min<std::ptrdiff_t>(2, std::ssize(dropped));
    if (std::any_of(last, dropped.end(), [&](const Frame& frame) { return is_in_file(frame); }))
      return kept > 0;
    // SQLite syncs the WAL's header before it writes a frame. So intact frames without a valid
    // header prove damage: a crash cannot cause that.
    return std::any_of(dropped.begin(), dropped.end(), [&](const Frame& frame) {
      return !salt || frame.stamp.origin.synced_frames > kept;
    });
  }

 private:
  struct Frame {
    std::uint32_t page = 0;
    PageStamp stamp;
  };

  // Returns false at the end of the file, and after an error.
  bool read(sqlite3_file* file, void* to, std::size_t size, std::uint64_t offset) {
    const int code =
        file->pMethods->xRead(file, to, static_cast<int>(size), static_cast<sqlite3_int64>(offset));
    return connection_.is_ok(code == SQLITE_IOERR_SHORT_READ ? SQLITE_OK : code, "open") &&
           code == SQLITE_OK;
  }

  // Returns std::nullopt if the WAL's header is not valid.
  std::optional<std::uint32_t> salt_in_header() {
    std::array<char, wal_header_bytes> header{};
    if (!read(wal_, header.data(), header.size(), 0) || big_endian_at(header.data()) == 0)
      return std::nullopt;
    const WalSum stored{big_endian_at(&header[24]), big_endian_at(&header[28])};
    if (add_to_wal_sum({}, {header.data(), 24}) != stored) return std::nullopt;
    return salt_at(&header[16]);
  }

  // Skips frames with a different salt, which are left over from before the WAL was restarted.
  std::vector<Frame> intact_frames_after(std::uint32_t kept, std::optional<std::uint32_t> salt) {
    std::vector<Frame> frames;
    std::array<char, frame_bytes> bytes{};
    const PageBytes page = std::span(bytes).last<page_bytes>();
    for (std::uint32_t before = kept;
         read(wal_, bytes.data(), frame_bytes, wal_header_bytes + before * frame_bytes); ++before) {
      const Frame frame{big_endian_at(bytes.data()), stamp_of(page)};
      const std::uint32_t own_salt = frame.stamp.origin.position - (before + 1);
      if (own_salt != salt.value_or(own_salt) || !is_intact(page, frame.page)) continue;
      salt = own_salt;
      frames.push_back(frame);
    }
    return frames;
  }

  bool is_in_file(const Frame& frame) {
    PageStamp stamp;
    return read(database_, &stamp, sizeof stamp, frame.page * page_bytes - sizeof stamp) &&
           stamp == frame.stamp;
  }

  SqliteConnection& connection_;
  sqlite3_file* const wal_;
  sqlite3_file* database_ = nullptr;
};

}  // namespace

bool audit_wal(SqliteConnection& connection) {
  const WalFile wal = wal_of(connection);
  if (wal.size > 0 && WalAudit(connection, wal.file).is_damaged() && !connection.failure())
    connection.fail_as_damaged("open", "its write-ahead log has lost committed transactions");
  return !connection.failure();
}

void trim_wal(SqliteConnection& connection) {
  constexpr const char* what = "write to";
  if (!connection.run("BEGIN IMMEDIATE", what)) return;  // keeps other writers out of the WAL
  const WalFile wal = wal_of(connection);
  const std::uint32_t kept = wal.size > 0 ? kept_frames(connection) : 0;
  const auto end = static_cast<sqlite3_int64>(kept > 0 ? wal_header_bytes + kept * frame_bytes : 0);
  if (wal.size > end && !connection.failure() &&
      connection.is_ok(wal.file->pMethods->xTruncate(wal.file, end), what))
    connection.is_ok(wal.file->pMethods->xSync(wal.file, SQLITE_SYNC_NORMAL), what);
  connection.run("COMMIT", what);
}

}  // namespace patina::storage
