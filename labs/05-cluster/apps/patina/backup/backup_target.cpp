// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "backup_target.hpp"

#include "kept_backups.hpp"
#include "log_positions.hpp"

#include <patina/try.hpp>

namespace patina::app {

namespace {

// Follows symbolic links, even to a file that does not exist yet. If the links form a cycle, the
// result is one of those links.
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

BackupStep BackupTarget::finish(const Later& later) {
  if (stream_) {
    if (::fsync(stream_->get()) == 0 || errno == EINVAL || errno == EROFS) return {};
    return system_failure(exit_disk, "write", "the backup");
  }
  record_positions(partial_.descriptor(), later.positions);
  PATINA_TRY(partial_.seal());
  PATINA_TRY(const std::optional<Earlier> earlier, earlier_backup());
  // Guards against typing `backup` in place of `restore`: a backup of the empty cluster would
  // replace the file that holds the user's data.
  const bool loses_keys = earlier && earlier->has_keys && !later.has_keys;
  if (loses_keys && !is_forced_)
    return unexpected(CommandFailure{
        exit_failed, "this cluster is empty, and " + given_ +
                         " has keys. To load them, use `patina restore`; or name another file"});
  if (loses_keys || (earlier && earlier->origin.cluster_id != later.origin.cluster_id)) {
    PATINA_TRY(keep_for_good(path_, earlier->origin));
  } else if (earlier && may_lose_data(*earlier, later)) {
    PATINA_TRY(keep_in_doubt(path_, earlier->origin));
  }
  return partial_.rename();
}

// Describes the backup that already exists at the target path. Returns std::nullopt if there is no
// file there, or if the file may simply be overwritten.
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

// Might the earlier backup hold data that the new one lacks? A matching cluster id does not rule
// that out: the id stays the same if old data folders are put back, or most keys are deleted.
bool BackupTarget::may_lose_data(const Earlier& earlier, const Later& later) const {
  struct stat before {};
  struct stat after {};
  const bool has_shrunk = ::stat(path_.c_str(), &before) == 0 &&
                          ::fstat(partial_.descriptor(), &after) == 0 &&
                          before.st_size > 2 * after.st_size;
  return has_shrunk || later.origin.timestamp < earlier.origin.timestamp ||
         has_gone_back(path_, later.positions);
}

}  // namespace patina::app
