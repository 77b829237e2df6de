// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "backup_file.hpp"

#include "cli/addresses.hpp"

#include <patina/storage/crc32c.hpp>
#include <patina/try.hpp>
#include <server/resp/data_commands.hpp>

#include <sys/file.h>

#include <cstring>

namespace patina::app {

namespace {

constexpr std::string_view backup_magic = "patina backup ";
constexpr std::string_view backup_version = "1\n";
constexpr std::size_t block_head_bytes = 12;
// A restore writes each block in one transaction. A block ends with the row that reaches these.
constexpr std::size_t block_bytes = 512 << 10;
constexpr std::size_t block_rows = 2000;
constexpr std::size_t block_bytes_max = 2 * block_bytes + resp::value_bytes_max;

std::string four_bytes(std::uint64_t number) {
  std::string bytes;
  for (int shift = 0; shift < 32; shift += 8) bytes += static_cast<char>(number >> shift);
  return bytes;
}

std::string block_head(const std::string& payload, const std::string& head_before) {
  const std::string head = four_bytes(payload.size()) + four_bytes(storage::crc32c(payload));
  return head + four_bytes(storage::crc32c(head + head_before));
}

unexpected<CommandFailure> system_failure(int code, const char* act, const char* path) {
  const std::string cause = std::strerror(errno);
  return unexpected(CommandFailure{code, std::string("cannot ") + act + " " + path + ": " + cause});
}

unexpected<CommandFailure> no_regular_file(const std::string& path) {
  return unexpected(CommandFailure{exit_usage, path + " is no regular file: name one"});
}

// Also to a file that does not exist yet. A loop ends at one of its links.
std::filesystem::path follow_links(const std::string& name) {
  constexpr int links_max = 40;
  std::error_code error;
  std::filesystem::path path = std::filesystem::absolute(name, error);
  if (error) return name;
  for (int links = 0; links < links_max && is_symlink(path, error); ++links)
    path = path.parent_path() / read_symlink(path, error);
  return path;
}

}  // namespace

BackupWriter::~BackupWriter() {
  if (file_) ::unlink(partial_.c_str());
}

BackupStep BackupWriter::open(const std::string& path) {
  std::error_code error;
  path_ = follow_links(path);
  const std::filesystem::file_status status = std::filesystem::symlink_status(path_, error);
  if (path.empty() || (exists(status) && !is_regular_file(status))) return no_regular_file(path);
  partial_ = path_.string() + ".partial";
  constexpr int flags = O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC;
  storage::detail::Descriptor opened(::open(partial_.c_str(), flags, 0600));
  if (opened.get() < 0) return system_failure(exit_disk, "create", partial_.c_str());
  // Between open() and flock(), another backup may have finished, and renamed this very file.
  struct stat locked {};
  struct stat named {};
  if ((::flock(opened.get(), LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) ||
      ::fstat(opened.get(), &locked) != 0 || ::stat(partial_.c_str(), &named) != 0 ||
      locked.st_ino != named.st_ino)
    return unexpected(CommandFailure{exit_failed, "another backup is writing " + path});
  if (file_.emplace(std::move(opened)).truncate(0) != storage::Errno::none)
    return system_failure(exit_disk, "write", partial_.c_str());
  return {};
}

BackupStep BackupWriter::begin(const std::string& timestamp) {
  PATINA_TRY(write(backup_magic));
  PATINA_TRY(write(backup_version));
  return write_block(timestamp);
}

BackupStep BackupWriter::add(const std::string& key, const std::string& value) {
  if (key.size() > resp::key_bytes_max || value.size() > resp::value_bytes_max)
    return unexpected(CommandFailure{
        exit_failed, "a key or value is larger than SET allows, so no restore could write it"});
  rows_.text(key);
  rows_.text(value);
  if (++row_count_ < block_rows && rows_.size() < block_bytes) return {};
  return write_rows();
}

BackupStep BackupWriter::finish() {
  if (row_count_ > 0) PATINA_TRY(write_rows());
  PATINA_TRY(write_block(""));
  if (file_->sync() != storage::Errno::none || ::rename(partial_.c_str(), path_.c_str()) != 0)
    return system_failure(exit_disk, "write", path_.c_str());
  file_.reset();
  const storage::detail::Descriptor folder(::open(path_.parent_path().c_str(), O_RDONLY));
  if (folder.get() >= 0 && ::fsync(folder.get()) != 0 && errno != EINVAL)
    return system_failure(exit_disk, "sync the folder of", path_.c_str());
  return {};
}

BackupStep BackupWriter::write(std::string_view bytes) {
  if (file_->write(offset_, bytes) != storage::Errno::none)
    return system_failure(exit_disk, "write", partial_.c_str());
  offset_ += bytes.size();
  return {};
}

BackupStep BackupWriter::write_block(const std::string& payload) {
  head_ = block_head(payload, head_);
  PATINA_TRY(write(head_));
  return write(payload);
}

BackupStep BackupWriter::write_rows() {
  row_count_ = 0;
  return write_block(std::exchange(rows_, storage::ByteWriter()).take());
}

BackupStep BackupReader::open(const std::string& path) {
  path_ = path;
  storage::detail::Descriptor opened(::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC));
  struct stat status {};
  if (opened.get() < 0 || ::fstat(opened.get(), &status) != 0)
    return system_failure(exit_usage, "open", path.c_str());
  if (!S_ISREG(status.st_mode)) return no_regular_file(path);
  file_.emplace(std::move(opened));
  return rewind();
}

BackupStep BackupReader::rewind() {
  offset_ = 0;
  head_.clear();
  PATINA_TRY(const std::string magic, read(backup_magic.size()));
  if (magic != backup_magic) return refuse("is no backup of Patina, or is still compressed");
  PATINA_TRY(const std::string version, read(backup_version.size()));
  if (version == "1\r") return refuse("was copied as text, which has changed its line ends");
  if (version != backup_version) return refuse("is damaged, or needs a newer version of Patina");
  PATINA_TRY(const std::string digits, read_block());
  timestamp_ = read_number<std::uint64_t>(digits).value_or(0);
  if (timestamp_ == 0) return damaged();
  return {};
}

Result<std::vector<std::string>, CommandFailure> BackupReader::next() {
  PATINA_TRY(const std::string payload, read_block());
  if (payload.empty() && offset_ != file_->size()) return refuse("has bytes after its end");
  std::vector<std::string> words;
  for (storage::ByteReader rows(payload); !rows.is_at_end();) {
    const std::size_t key_bytes = words.emplace_back(rows.text()).size();
    const std::size_t value_bytes = words.emplace_back(rows.text()).size();
    if (!rows.is_whole() || words.size() > 2 * block_rows || key_bytes > resp::key_bytes_max ||
        value_bytes > resp::value_bytes_max)
      return damaged();
  }
  return words;
}

std::uint32_t BackupReader::checksum() const { return storage::crc32c(head_); }

Result<std::string, CommandFailure> BackupReader::read(std::size_t size) {
  std::string bytes;
  if (file_->read(offset_, size, bytes) != storage::Errno::none)
    return system_failure(exit_disk, "read", path_.c_str());
  offset_ += bytes.size();
  if (bytes.size() < size) return refuse("is cut short at byte " + std::to_string(offset_));
  return bytes;
}

Result<std::string, CommandFailure> BackupReader::read_block() {
  PATINA_TRY(const std::string head, read(block_head_bytes));
  std::size_t size = 0;
  for (std::size_t i = 4; i-- > 0;) size = size << 8 | static_cast<unsigned char>(head[i]);
  if (size > block_bytes_max) return damaged();
  PATINA_TRY(std::string payload, read(size));
  if (head != block_head(payload, head_)) return damaged();
  head_ = head;
  return payload;
}

unexpected<CommandFailure> BackupReader::refuse(const std::string& why) const {
  return unexpected(CommandFailure{exit_data, path_ + " " + why + ": use another copy"});
}

unexpected<CommandFailure> BackupReader::damaged() const {
  return refuse("is damaged before byte " + std::to_string(offset_));
}

}  // namespace patina::app
