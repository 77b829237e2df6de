// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "log_positions.hpp"

#include <sys/xattr.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <sstream>

namespace patina::app {

namespace {

constexpr const char* positions_attribute = "user.patina.positions";
constexpr std::size_t positions_bytes_max = 2000;  // ext4 fits a file's xattrs in one block

std::map<std::uint64_t, std::uint64_t> commits_by_group(const std::string& positions) {
  std::map<std::uint64_t, std::uint64_t> commits;
  std::istringstream text(positions);
  char colon = 0;
  for (std::uint64_t group = 0, commit = 0; text >> group >> colon >> commit;)
    commits[group] = commit;
  return commits;
}

}  // namespace

// A list that is too long is truncated. That is acceptable, because one group whose index has gone
// back is enough to prove a rollback.
void record_positions(int file, const std::string& positions) {
  const std::size_t size = positions.size() <= positions_bytes_max
                               ? positions.size()
                               : positions.rfind(' ', positions_bytes_max);
  if (size > 0 && size <= positions_bytes_max)
    ::fsetxattr(file, positions_attribute, positions.data(), size, 0);
}

// A recorded group that is missing now also proves a rollback, because regions never merge.
bool has_gone_back(const std::filesystem::path& path, const std::string& positions) {
  std::string record(positions_bytes_max, '\0');
  const ssize_t size = ::getxattr(path.c_str(), positions_attribute, record.data(), record.size());
  if (size <= 0 || positions.empty()) return false;
  record.resize(static_cast<std::size_t>(size));
  auto now = commits_by_group(positions);
  return std::ranges::any_of(commits_by_group(record),
                             [&now](const auto& then) { return now[then.first] < then.second; });
}

}  // namespace patina::app
