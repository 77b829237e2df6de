// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "folder_watch.hpp"

#include <patina/raft/store_files.hpp>
#include <patina/timer.hpp>

#include <sys/stat.h>

#include <cerrno>
#include <chrono>
#include <cstring>
#include <fstream>
#include <optional>
#include <utility>

namespace patina::app {

namespace {

// Returns nothing if the file cannot be opened, as when the process has no descriptor left.
std::optional<std::string> read_range(const std::filesystem::path& file, std::uint64_t offset,
                                      std::uint64_t size) {
  std::ifstream stream(file, std::ios::binary);
  if (!stream) return std::nullopt;
  std::string bytes(size, '\0');
  stream.seekg(static_cast<std::streamoff>(offset));
  stream.read(bytes.data(), static_cast<std::streamsize>(size));
  bytes.resize(static_cast<std::size_t>(stream.gcount()));
  return bytes;
}

}  // namespace

FolderWatch::FolderWatch(std::filesystem::path folder, cluster::Node& node)
    : folder_(std::move(folder)), node_(node), first_segment_(node.log_extent().first_segment) {}

void FolderWatch::check() {
  if (node_.failure()) return;
  const cluster::LogExtent log = node_.log_extent();
  std::string change = check_files(log);
  if (change.empty()) change = check_writes(log);
  if (change.empty()) return;
  node_.fail({cluster::NodeError::Kind::damaged,
              change + " while the node was running. The node stops, because a restart might not " +
                  "find its writes. Put back what was moved, and start the node again; if its " +
                  "data is lost, it then says what to do"});
}

Task<void> FolderWatch::run() {
  for (;;) {
    check();
    co_await sleep_for(std::chrono::milliseconds(200));
  }
}

std::string FolderWatch::check_file(const std::filesystem::path& file, bool is_open) {
  struct stat status {};
  if (::stat(file.c_str(), &status) != 0) {
    const int cause = errno;
    if (cause == ENOENT) return file.string() + " was deleted or moved";
    return file.string() + " became inaccessible (" + std::strerror(cause) + ")";
  }
  const Seen now{status.st_dev, status.st_ino, status.st_size, is_open};
  const Seen before = std::exchange(seen_.try_emplace(file, now).first->second, now);
  // Some file systems keep an inode's number only for as long as the file is open.
  const bool is_same = is_open ? now.device == before.device && now.inode == before.inode
                               : before.is_open || now.bytes == before.bytes;
  return is_same ? "" : file.string() + " was replaced";
}

std::string FolderWatch::check_files(const cluster::LogExtent& log) {
  std::string change = check_file(folder_, true);
  for (const char* const name :
       {"identity.0", "identity.1", "rows.db", "rows.db-wal", "rows.db-shm", "rows.db-lock"})
    if (change.empty()) change = check_file(folder_ / name, true);
  for (std::uint64_t i = log.first_segment; i <= log.last_segment && change.empty(); ++i)
    change = check_file(folder_ / raft::segment_name(i), i == log.last_segment);
  for (; first_segment_ < log.first_segment; ++first_segment_)
    seen_.erase(folder_ / raft::segment_name(first_segment_));
  return change;
}

std::string FolderWatch::check_writes(const cluster::LogExtent& log) {
  const cluster::LogLandmark earlier = std::exchange(last_write_, log.last_write);
  for (const cluster::LogLandmark& each : {earlier, log.last_write}) {
    if (each.segment < log.first_segment) continue;
    const std::filesystem::path file = folder_ / raft::segment_name(each.segment);
    const auto found = read_range(file, each.offset, each.bytes.size());
    if (found && *found != each.bytes) return file.string() + " was overwritten";
  }
  return "";
}

}  // namespace patina::app
