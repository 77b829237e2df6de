// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "backup_file.hpp"

#include "cli/addresses.hpp"

#include <patina/storage/crc32c.hpp>
#include <patina/try.hpp>
#include <server/observability/log_line.hpp>
#include <server/resp/data_commands.hpp>

#include <cctype>

namespace patina::app {

namespace {

constexpr std::string_view backup_magic = "patina backup ";
constexpr std::string_view backup_version = "2\n", backup_version_without_id = "1\n";
constexpr std::size_t block_head_bytes = 12;
// A restore writes each block in one transaction. A block ends as soon as it reaches either limit.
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

}  // namespace

std::string BackupOrigin::time_text() const {
  return seeing::time_text(milliseconds_of(mvcc::Timestamp{timestamp}));
}

BackupStep BackupWriter::begin(const BackupOrigin& origin) {
  PATINA_TRY(write(backup_magic));
  PATINA_TRY(write(backup_version));
  return write_block(std::to_string(origin.timestamp) + " " + std::to_string(origin.cluster_id));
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
  return write_block("");
}

BackupStep BackupWriter::write(std::string_view bytes) {
  if (!write_fully(file_, bytes)) return system_failure(exit_disk, "write", name_.c_str());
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
  PATINA_TRY(open_descriptor(path));
  return read_origin();
}

BackupStep BackupReader::open_for_two_passes(const std::string& path) {
  PATINA_TRY(open_descriptor(path));
  if (::lseek(file_.get(), 0, SEEK_CUR) != 0) {
    PATINA_TRY(BackupDescriptor spool, open_spool());
    spool_ = std::move(spool);
  }
  return read_origin();
}

BackupStep BackupReader::open_descriptor(const std::string& path) {
  name_ = path == "-" ? "standard input" : path;
  if (is_stream(path)) {
    PATINA_TRY(BackupDescriptor stream, open_stream(path, STDIN_FILENO, O_RDONLY));
    file_ = std::move(stream);
    return {};
  }
  file_ = BackupDescriptor(::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC));
  struct stat status {};
  if (file_.get() < 0 || ::fstat(file_.get(), &status) != 0)
    return system_failure(exit_usage, "open", path.c_str());
  if (!S_ISREG(status.st_mode)) return no_regular_file(path);
  return {};
}

BackupStep BackupReader::rewind() {
  if (spool_) file_ = *std::exchange(spool_, std::nullopt);
  if (::lseek(file_.get(), 0, SEEK_SET) != 0)
    return system_failure(exit_disk, "read", name_.c_str());
  offset_ = 0;
  head_.clear();
  return read_origin();
}

BackupStep BackupReader::read_origin() {
  PATINA_TRY(const std::string magic, read(backup_magic.size()));
  if (magic != backup_magic) return refuse("is no backup of Patina, or is still compressed");
  PATINA_TRY(const std::string version, read(backup_version.size()));
  looks_like_backup_ = std::isdigit(static_cast<unsigned char>(version[0])) != 0 &&
                       (version[1] == '\n' || version[1] == '\r');
  if (version[1] == '\r') return refuse("was copied as text, which has changed its line ends");
  const bool has_id = version == backup_version;
  if (!has_id && version != backup_version_without_id)
    return refuse("is damaged, or needs a newer version of Patina");
  PATINA_TRY(const std::string numbers, read_block());
  const std::size_t space = numbers.find(' ');
  if (has_id != (space != std::string::npos)) return damaged();
  origin_.timestamp = read_number<std::uint64_t>(numbers.substr(0, space)).value_or(0);
  if (has_id)
    origin_.cluster_id = read_number<std::uint64_t>(numbers.substr(space + 1)).value_or(0);
  if (origin_.timestamp == 0) return damaged();
  return {};
}

Result<std::vector<std::string>, CommandFailure> BackupReader::next() {
  PATINA_TRY(const std::string payload, read_block());
  if (payload.empty() && !read_up_to(file_.get(), 1).value_or("").empty())
    return refuse("has bytes after its end");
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
  std::optional<std::string> bytes = read_up_to(file_.get(), size);
  if (!bytes) return system_failure(exit_disk, "read", name_.c_str());
  if (spool_ && !write_fully(spool_->get(), *bytes))
    return system_failure(exit_disk, "spool the backup in", "$TMPDIR or /var/tmp");
  offset_ += bytes->size();
  if (bytes->size() < size) return refuse("is cut short at byte " + std::to_string(offset_));
  return std::move(*bytes);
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
  return unexpected(CommandFailure{exit_data, name_ + " " + why + ": use another copy"});
}

unexpected<CommandFailure> BackupReader::damaged() const {
  return refuse("is damaged before byte " + std::to_string(offset_));
}

}  // namespace patina::app
