// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/machine_error.hpp>
#include <grader/course/manifest.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/submission/archive.hpp>
#include <grader/engine/submission/file_name.hpp>
#include <grader/engine/submission/unpack.hpp>

#include <fcntl.h>
#include <fnmatch.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr auto unpacking_time_max = std::chrono::minutes(2);  // no further archive is begun

// Adds the time of one archive to a sum. What exceeds bsdtar's limit of CPU time was a pause.
class UnpackingTimer {
 public:
  using Clock = std::chrono::steady_clock;

  explicit UnpackingTimer(Clock::duration& sum) : sum_(sum) {}
  ~UnpackingTimer() { sum_ += std::min(Clock::now() - start_, counted_max); }

 private:
  static constexpr Clock::duration counted_max = std::chrono::seconds(20);
  Clock::duration& sum_;
  Clock::time_point start_ = Clock::now();
};

// Neither through a link nor from a pipe, which might never end. It stops behind `bytes_max`.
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
  return text;
}

bool is_unread(const std::string& name) {
  return std::any_of(unread_folders.begin(), unread_folders.end(), [&](std::string pattern) {
    pattern.insert(0, "*/");
    return ::fnmatch(pattern.c_str(), ("/" + name).c_str(), 0) == 0;
  });
}

// An upload may have lost its ending: zip, gzip, 7z, xz, rar and tar.
bool starts_as_archive(std::string_view bytes) {
  static constexpr std::array<std::string_view, 5> signatures = {
      "PK\x03\x04", "\x1f\x8b", "7z\xbc\xaf", "\xfd\x37zXZ", "Rar!\x1a"};
  constexpr std::size_t tar_signature_at = 257;
  return std::any_of(signatures.begin(), signatures.end(),
                     [&](std::string_view signature) { return bytes.starts_with(signature); }) ||
         (bytes.size() > tar_signature_at && bytes.substr(tar_signature_at).starts_with("ustar"));
}

// These are zips too, but each is one document.
bool is_office_name(std::string_view name) {
  return has(" docx odt pages pptx odp xlsx ods epub ", " " + FileName(name).ending + " ");
}

// bsdtar reads a zip from its end, so an archive inside another one needs a file.
class SpilledArchive {
 public:
  explicit SpilledArchive(std::string_view bytes)
      : folder_((fs::temp_directory_path() / "patina-XXXXXX").string()) {
    if (::mkdtemp(folder_.data()) == nullptr) throw MachineError(say("machine.full"));
    write_text(path(), bytes);
  }
  SpilledArchive(const SpilledArchive&) = delete;
  SpilledArchive& operator=(const SpilledArchive&) = delete;
  ~SpilledArchive() {
    std::error_code ignored;
    fs::remove_all(folder_, ignored);
  }
  [[nodiscard]] fs::path path() const { return fs::path(folder_) / "archive"; }

 private:
  std::string folder_;
};

class UploadReader {
 public:
  explicit UploadReader(const IsWanted& is_wanted) : is_wanted_(is_wanted) {}

  // The names of its entries begin with `prefix`.
  void read(const Upload& upload, const std::string& prefix) {
    std::error_code error;
    const fs::file_status status = fs::status(upload.path, error);
    if (!fs::exists(status)) throw UsageError(say("intake.absent", upload.path.string()));
    if (fs::is_directory(status)) return read_folder(upload.path, prefix);
    const fs::path file = fs::canonical(upload.path);
    if (is_archive_name(upload.name) ||
        (!is_office_name(upload.name) && starts_as_archive(read_file(file, 1))))
      return read_archive(file, upload.name, prefix, 1);
    read_plain_file(file, upload.name);
  }

  std::vector<Entry> take() { return std::move(entries_); }

 private:
  void add(Entry entry) {
    if (entries_.size() >= entries_max) throw RefusedError(say("intake.many", entries_max));
    entries_.push_back(std::move(entry));
  }

  void charge(std::size_t bytes) {
    bytes_ += bytes;
    if (bytes_ > archive_bytes_max)
      throw RefusedError(say("intake.large-archive", archive_bytes_max >> 20U));
  }

  Entry large_entry(const fs::path& file, const std::string& name) {
    Entry entry{name, Entry::Kind::large, "", "", fs::file_size(file)};
    if (large_bytes_ + entry.large_size <= archive_bytes_max)
      entry.large_bytes = read_file(file, entry.large_size);
    large_bytes_ += entry.large_bytes.size();
    return entry;
  }

  void read_plain_file(const fs::path& file, const std::string& name) {
    Entry entry{name, Entry::Kind::file, is_wanted_(name) ? read_file(file, file_bytes_max) : ""};
    if (entry.text.size() > file_bytes_max) entry = large_entry(file, name);
    charge(entry.text.size());
    add(std::move(entry));
  }

  void read_folder(const fs::path& folder, const std::string& prefix) {
    std::error_code error;
    for (fs::recursive_directory_iterator at(folder, error), end; !error && at != end;
         at.increment(error)) {
      const fs::file_status status = at->symlink_status();
      const std::string inside = at->path().lexically_relative(folder).generic_string();
      const std::string name = prefix + inside;
      if (fs::is_directory(status)) {
        if (is_unread_folder(inside)) at.disable_recursion_pending();
      } else if (!fs::is_regular_file(status)) {
        add({name, fs::is_symlink(status) ? Entry::Kind::link : Entry::Kind::other, ""});
      } else if (is_archive_name(name) && is_wanted_(name)) {
        read_archive(fs::absolute(at->path()), name, name + "/", 1);
      } else {
        read_plain_file(at->path(), name);
      }
    }
    if (error) throw UsageError(say("intake.no-folder", folder.string(), error.message()));
  }

  std::string tar_of(const fs::path& file, int depth) {
    if (depth > archive_depth_max) throw RefusedError(say("intake.deep", archive_depth_max));
    if (++archives_ > archives_max || unpacking_time_ > unpacking_time_max)
      throw RefusedError(say("intake.costly-archive"));
    if (fs::is_empty(file)) throw RefusedError(say("intake.empty-archive"));
    const UnpackingTimer timer(unpacking_time_);
    return unpack(file);
  }

  void read_archive(const fs::path& file, const std::string& name, const std::string& prefix,
                    int depth) {
    std::vector<Entry> entries;
    std::size_t bytes = 0;
    try {
      const std::string tar = tar_of(file, depth);
      bytes = tar.size();
      entries = entries_of_tar(
          tar, [&](std::string_view inside) { return is_wanted_(prefix + std::string(inside)); });
    } catch (const RefusedError& error) {
      return add({name, Entry::Kind::broken, name + ": " + error.what()});
    }
    charge(bytes);
    for (Entry& entry : entries) {
      entry.name.insert(0, prefix);
      if (entry.kind == Entry::Kind::file && is_archive_name(entry.name) && is_wanted_(entry.name))
        read_archive(SpilledArchive(entry.text).path(), entry.name, entry.name + "/", depth + 1);
      else
        add(std::move(entry));
    }
  }

  const IsWanted& is_wanted_;
  UnpackingTimer::Clock::duration unpacking_time_{};
  std::vector<Entry> entries_;
  std::size_t bytes_ = 0;
  std::size_t large_bytes_ = 0;
  int archives_ = 0;
};

}  // namespace

bool is_unread_folder(const std::string& name) { return is_unread(name) || is_unread(name + "/"); }

bool is_archive_name(std::string_view name) {
  return has(" zip tar gz tgz xz txz bz2 tbz2 zst 7z rar ", " " + FileName(name).ending + " ");
}

std::vector<Entry> read_uploads(const std::vector<Upload>& uploads, const IsWanted& is_wanted) {
  UploadReader reader(is_wanted);
  for (const Upload& upload : uploads)
    reader.read(upload, uploads.size() == 1 || upload.name.empty() ? "" : upload.name + "/");
  return reader.take();
}

}  // namespace grader
