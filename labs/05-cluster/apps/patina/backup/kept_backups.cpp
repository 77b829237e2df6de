// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "kept_backups.hpp"

#include "partial_file.hpp"

#include <patina/try.hpp>
#include <server/observability/log_line.hpp>

#include <iostream>
#include <set>
#include <utility>

namespace patina::app {

namespace {

constexpr const char* doubt_suffix = ".kept";

// Returns a name such as PATH.2026-12-23T182416Z. It has no colons, because some file systems and
// scp cannot handle them.
std::string unused_dated_name(const std::filesystem::path& path, const BackupOrigin& origin,
                              const char* suffix) {
  struct stat status {};
  ::stat(path.c_str(), &status);
  const auto changed_ms = static_cast<std::uint64_t>(status.st_mtime) * 1000;
  std::string time = origin.timestamp != 0 ? origin.time_text() : seeing::time_text(changed_ms);
  std::erase(time, ':');
  const std::string dated = path.string() + "." + time.substr(0, time.find('.')) + "Z";
  std::string name = dated + suffix;
  for (int number = 2; ::lstat(name.c_str(), &status) == 0; ++number)
    name = dated + "." + std::to_string(number) + suffix;
  return name;
}

// Prefers a hard link, so that `path` names a complete backup at every moment. Falls back to a
// rename, because not all file systems have hard links.
BackupStep keep_as(const std::filesystem::path& path, const std::string& name) {
  if (::link(path.c_str(), name.c_str()) != 0 && ::rename(path.c_str(), name.c_str()) != 0)
    return system_failure(exit_disk, "keep the earlier backup as", name.c_str());
  PATINA_TRY(sync_folder_of(path));
  std::cerr << "the earlier backup may hold data that this cluster lacks, and is kept as " + name +
                   "\n";
  return {};
}

// Does `name` have the form PATH.DATE.kept or PATH.DATE.2.kept? The date is checked too, because
// the copies of another backup may also have names that begin with PATH.
bool is_named_as_kept(std::string_view name, const std::string& path) {
  if (!name.starts_with(path + ".") || !name.ends_with(doubt_suffix)) return false;
  name.remove_prefix(path.size() + 1);
  constexpr std::string_view date = "0000-00-00T000000Z.";
  const auto fits = [](char shape, char c) {
    return shape == '0' ? c >= '0' && c <= '9' : c == shape;
  };
  return std::ranges::equal(date, name.substr(0, date.size()), fits) &&
         name.find('Z', date.size()) == std::string_view::npos;
}

// Returns this cluster's .kept copies of `path`, as (size, name) pairs, the smallest first.
std::set<std::pair<off_t, std::string>> kept_in_doubt(const std::filesystem::path& path,
                                                      std::uint64_t cluster_id) {
  std::set<std::pair<off_t, std::string>> kept;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(path.parent_path(), error), end;
       !error && entry != end; entry.increment(error)) {
    const std::filesystem::path& name = entry->path();
    struct stat status {};
    BackupReader reader;
    if (is_named_as_kept(name.filename().string(), path.filename().string()) &&
        ::lstat(name.c_str(), &status) == 0 && S_ISREG(status.st_mode) &&
        reader.open(name.string()).has_value() && reader.origin().cluster_id == cluster_id)
      kept.emplace(status.st_size, name.string());
  }
  return kept;
}

}  // namespace

BackupStep keep_for_good(const std::filesystem::path& path, const BackupOrigin& origin) {
  return keep_as(path, unused_dated_name(path, origin, ""));
}

BackupStep keep_in_doubt(const std::filesystem::path& path, const BackupOrigin& origin) {
  auto earlier = kept_in_doubt(path, origin.cluster_id);
  PATINA_TRY(keep_as(path, unused_dated_name(path, origin, doubt_suffix)));
  if (!earlier.empty()) earlier.erase(std::prev(earlier.end()));
  for (const auto& [size, name] : earlier)
    if (::unlink(name.c_str()) == 0)
      std::cerr << "only the newest and the largest such copy stay, so " + name + " is deleted\n";
  return {};
}

}  // namespace patina::app
