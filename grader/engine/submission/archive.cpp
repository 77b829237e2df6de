// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/manifest.hpp>
#include <grader/engine/submission/archive.hpp>
#include <grader/engine/submission/unpack.hpp>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>

namespace grader {
namespace fs = std::filesystem;
namespace {

// Neither through a link nor from a pipe, which might never end.
std::string read_file(const fs::path& file, std::size_t bytes_max) {
  const int fd = ::open(file.c_str(), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
  struct stat about {};
  if (fd < 0 || ::fstat(fd, &about) != 0 || !S_ISREG(about.st_mode)) {
    if (fd >= 0) ::close(fd);
    throw RefusedError(say("intake.unreadable", file.filename().string()));
  }
  std::string text;
  std::array<char, 65536> piece{};
  ssize_t count = 0;
  while (text.size() <= bytes_max && (count = ::read(fd, piece.data(), piece.size())) > 0)
    text.append(piece.data(), static_cast<std::size_t>(count));
  ::close(fd);
  if (text.size() > bytes_max)
    throw RefusedError(say("intake.large", file.filename().string(), bytes_max / 1024));
  return text;
}

// What builds and version control leave in a clone is not looked at: it may be large.
bool is_passed_over(const fs::path& folder, int depth) {
  const std::string name = folder.filename().string();
  return name.starts_with(".") || (name == "build" && depth < 2);
}

std::vector<Entry> entries_of_folder(const fs::path& folder, const IsWanted& is_wanted) {
  std::vector<Entry> entries;
  std::error_code error;
  for (fs::recursive_directory_iterator at(folder, error), end; !error && at != end;
       at.increment(error)) {
    const fs::file_status status = at->symlink_status();
    if (fs::is_directory(status)) {
      if (is_passed_over(at->path(), at.depth())) at.disable_recursion_pending();
      continue;
    }
    if (entries.size() >= entries_max) throw RefusedError(say("intake.many", entries_max));
    Entry entry{at->path().lexically_relative(folder).generic_string(), Entry::Kind::file, ""};
    if (!fs::is_regular_file(status))
      entry.kind = fs::is_symlink(status) ? Entry::Kind::link : Entry::Kind::other;
    else if (is_wanted(entry.name))
      entry.text = read_file(at->path(), file_bytes_max);
    entries.push_back(std::move(entry));
  }
  if (error) throw UsageError(say("intake.no-folder", folder.string(), error.message()));
  return entries;
}

}  // namespace

std::vector<Entry> read_entries(const fs::path& path, const IsWanted& is_wanted) {
  std::error_code error;
  const fs::file_status status = fs::status(path, error);
  if (!fs::exists(status)) throw UsageError(say("intake.absent", path.string()));
  if (fs::is_directory(status)) return entries_of_folder(path, is_wanted);
  // The path itself is the teacher's word, and may be a link.
  const fs::path file = fs::canonical(path);
  if (path.extension() == ".hpp" || path.extension() == ".cpp")
    return {{path.filename().string(), Entry::Kind::file, read_file(file, file_bytes_max)}};
  if (!fs::is_regular_file(file)) throw RefusedError(say("intake.unreadable", path.string()));
  if (fs::file_size(file) > archive_bytes_max)
    throw RefusedError(say("intake.large-archive", archive_bytes_max >> 20U));
  return entries_of_tar(unpack(file), is_wanted);
}

}  // namespace grader
