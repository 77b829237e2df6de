// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "backup_target.hpp"

#include <patina/try.hpp>
#include <server/observability/log_line.hpp>

#include <iostream>

namespace patina::app {

namespace {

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

// PATH.2026-12-23T182416Z, without the colons that some file systems and scp take amiss.
std::string unused_dated_name(const std::filesystem::path& path, const BackupOrigin& origin) {
  struct stat status {};
  ::stat(path.c_str(), &status);
  const auto changed_ms = static_cast<std::uint64_t>(status.st_mtime) * 1000;
  std::string time = origin.timestamp != 0 ? origin.time_text() : seeing::time_text(changed_ms);
  std::erase(time, ':');
  const std::string dated = path.string() + "." + time.substr(0, time.find('.')) + "Z";
  std::string name = dated;
  for (int number = 2; ::lstat(name.c_str(), &status) == 0; ++number)
    name = dated + "." + std::to_string(number);
  return name;
}

}  // namespace

BackupStep BackupTarget::open() {
  if (is_stream(given_)) {
    PATINA_TRY(BackupDescriptor stream, open_stream(given_, STDOUT_FILENO, O_WRONLY));
    stream_ = std::move(stream);
    return {};
  }
  if (given_.empty()) return no_regular_file(given_);
  path_ = follow_links(given_);
  PATINA_TRY(earlier_backup());
  return partial_.create(path_);
}

BackupStep BackupTarget::finish(std::uint64_t cluster_id, bool has_keys) {
  if (stream_) {
    if (::fsync(stream_->get()) == 0 || errno == EINVAL || errno == EROFS) return {};
    return system_failure(exit_disk, "write", "the backup");
  }
  PATINA_TRY(partial_.seal());
  PATINA_TRY(const std::optional<Earlier> earlier, earlier_backup());
  // Somebody who means `restore` and types `backup` would find their data gone from its place.
  const bool loses_keys = earlier && earlier->has_keys && !has_keys;
  if (loses_keys && !is_forced_)
    return unexpected(CommandFailure{
        exit_failed, "this cluster is empty, and " + given_ +
                         " has keys. To load them, use `patina restore`; or name another file"});
  if (loses_keys || (earlier && earlier->origin.cluster_id != cluster_id))
    PATINA_TRY(keep(earlier->origin));
  return partial_.rename();
}

// None: there is nothing to keep.
Result<std::optional<BackupTarget::Earlier>, CommandFailure> BackupTarget::earlier_backup() const {
  const std::optional<Earlier> none;
  struct stat status {};
  if (::lstat(path_.c_str(), &status) != 0) return none;
  if (!S_ISREG(status.st_mode)) return no_regular_file(given_);
  if (status.st_size == 0) return none;
  BackupReader reader;
  const BackupStep opened = reader.open(path_.string());
  if (opened.has_value()) {
    const auto rows = reader.next();
    return std::optional(Earlier{reader.origin(), !rows.has_value() || !rows->empty()});
  }
  const bool is_unreadable = opened.error().code != exit_data;
  if (reader.looks_like_backup() || (is_unreadable && is_forced_)) return std::optional(Earlier{});
  if (is_forced_) return none;
  const std::string why =
      is_unreadable ? opened.error().what : given_ + " is no backup of Patina, or is compressed";
  return unexpected(CommandFailure{
      exit_failed, why + ". It is unchanged: name another file, or add --force to replace it"});
}

// With a hard link, the path names a whole backup at every moment. Not all file systems have them.
BackupStep BackupTarget::keep(const BackupOrigin& origin) const {
  const std::string name = unused_dated_name(path_, origin);
  if (::link(path_.c_str(), name.c_str()) != 0 && ::rename(path_.c_str(), name.c_str()) != 0)
    return system_failure(exit_disk, "keep the earlier backup as", name.c_str());
  PATINA_TRY(sync_folder_of(path_));
  std::cerr << "the earlier backup may hold data that this cluster lacks, and is kept as " + name +
                   "\n";
  return {};
}

}  // namespace patina::app
