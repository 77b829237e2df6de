// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/sqlite_file.hpp>

namespace patina::storage {

int sqlite_code(Errno error, int failure) {
  if (error == Errno::none) return SQLITE_OK;
  return error == Errno::no_space ? SQLITE_FULL : failure;
}

void SqliteDisk::throw_on() {
  if (thrown_) std::rethrow_exception(std::exchange(thrown_, nullptr));
}

int SqliteDisk::sync_names() {
  if (!has_new_names) return SQLITE_OK;
  const int code = sqlite_code(directory.sync(), SQLITE_IOERR_DIR_FSYNC);
  has_new_names = code != SQLITE_OK;
  return code;
}

SqliteFile::SqliteFile(SqliteDisk& disk, SqliteLocks& locks, std::unique_ptr<File> file,
                       std::string removed)
    : disk_(disk), locks_(locks), file_(std::move(file)), removed_(std::move(removed)) {
  pMethods = &methods;
}

int SqliteFile::read(void* to, int size, sqlite3_int64 offset) {
  const auto wanted = static_cast<std::size_t>(size);
  const Errno error = file_->read(static_cast<std::uint64_t>(offset), wanted, buffer_);
  if (error != Errno::none) return SQLITE_IOERR_READ;
  std::memcpy(to, buffer_.data(), buffer_.size());
  std::memset(static_cast<char*>(to) + buffer_.size(), 0, wanted - buffer_.size());
  return buffer_.size() < wanted ? SQLITE_IOERR_SHORT_READ : SQLITE_OK;
}

int SqliteFile::write(const void* from, int size, sqlite3_int64 offset) {
  const std::string_view data(static_cast<const char*>(from), static_cast<std::size_t>(size));
  return sqlite_code(file_->write(static_cast<std::uint64_t>(offset), data), SQLITE_IOERR_WRITE);
}

int SqliteFile::truncate(sqlite3_int64 size) {
  return sqlite_code(file_->truncate(static_cast<std::uint64_t>(size)), SQLITE_IOERR_TRUNCATE);
}

int SqliteFile::sync(int) {
  const int code = sqlite_code(file_->sync(), SQLITE_IOERR_FSYNC);
  return code == SQLITE_OK ? disk_.sync_names() : code;
}

int SqliteFile::size(sqlite3_int64* size) {
  *size = static_cast<sqlite3_int64>(file_->size());
  return SQLITE_OK;
}

int SqliteFile::close() {
  file_.reset();
  if (!removed_.empty()) (void)disk_.directory.remove(removed_);
  return SQLITE_OK;
}

int SqliteFile::finish(sqlite3_file* file) {
  call<&SqliteFile::close, SQLITE_OK>(file);
  std::destroy_at(&of(file));
  return SQLITE_OK;
}

int SqliteFile::lock(sqlite3_file* file, int level) {
  return of(file).locks_.lock(of(file).held_, level);
}

int SqliteFile::unlock(sqlite3_file* file, int level) {
  return of(file).locks_.unlock(of(file).held_, level), SQLITE_OK;
}

int SqliteFile::is_reserved(sqlite3_file* file, int* is) {
  return *is = of(file).locks_.is_reserved(), SQLITE_OK;
}

int SqliteFile::map_index(sqlite3_file* file, int nth, int bytes, int extends,
                          void volatile** piece) {
  *piece = of(file).locks_.index(of(file).held_, static_cast<std::size_t>(nth),
                                 static_cast<std::size_t>(bytes), extends != 0);
  return SQLITE_OK;
}

int SqliteFile::lock_index(sqlite3_file* file, int first, int count, int flags) {
  return of(file).locks_.lock_index(of(file).held_, first, count, flags);
}

int SqliteFile::leave_index(sqlite3_file* file, int) {
  return of(file).locks_.leave_index(of(file).held_), SQLITE_OK;
}

const sqlite3_io_methods SqliteFile::methods = {
    .iVersion = 2,  // with shared memory, without memory-mapped files
    .xClose = finish,
    .xRead = call<&SqliteFile::read, SQLITE_IOERR_READ>,
    .xWrite = call<&SqliteFile::write, SQLITE_IOERR_WRITE>,
    .xTruncate = call<&SqliteFile::truncate, SQLITE_IOERR_TRUNCATE>,
    .xSync = call<&SqliteFile::sync, SQLITE_IOERR_FSYNC>,
    .xFileSize = call<&SqliteFile::size, SQLITE_IOERR_FSTAT>,
    .xLock = lock,
    .xUnlock = unlock,
    .xCheckReservedLock = is_reserved,
    .xFileControl = control,
    .xSectorSize = sector_size,
    .xDeviceCharacteristics = characteristics,
    .xShmMap = map_index,
    .xShmLock = lock_index,
    .xShmBarrier = fence,
    .xShmUnmap = leave_index,
    .xFetch = nullptr,
    .xUnfetch = nullptr,
};

}  // namespace patina::storage
