// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/resp/spool.hpp>

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <string>

namespace patina::resp {
namespace {

int open_spool_file() {
  const char* const chosen =
      std::getenv("TMPDIR");  // NOLINT(concurrency-mt-unsafe): nobody sets it
  for (const char* const folder : {chosen, "/var/tmp", "/tmp"}) {
    if (folder == nullptr || *folder == '\0') continue;
    std::string path = std::string(folder) + "/patina-spool-XXXXXX";
    const int file = ::mkostemp(path.data(), O_CLOEXEC);
    if (file < 0) continue;
    ::unlink(path.c_str());
    return file;
  }
  return -1;
}

}  // namespace

bool Spool::append(std::string_view bytes) {
  if (space_->used + bytes.size() > space_->bytes_max) return false;
  if (file_ < 0) {
    if (space_->files < space_->files_max) file_ = open_spool_file();
    if (file_ < 0) return false;
    ++space_->files;
  }
  const ssize_t written = ::pwrite(file_, bytes.data(), bytes.size(), static_cast<off_t>(written_));
  if (written != static_cast<ssize_t>(bytes.size())) return false;
  written_ += bytes.size();
  space_->used += bytes.size();
  return true;
}

std::optional<std::size_t> Spool::take(std::span<char> room) {
  const ssize_t read =
      ::pread(file_, room.data(), std::min(room.size(), size()), static_cast<off_t>(taken_));
  if (read <= 0) return std::nullopt;
  taken_ += static_cast<std::size_t>(read);
  if (size() == 0) clear();
  return read;
}

void Spool::clear() {
  if (file_ >= 0) {
    ::close(std::exchange(file_, -1));
    --space_->files;
  }
  space_->used -= std::exchange(written_, 0);
  taken_ = 0;
}

}  // namespace patina::resp
