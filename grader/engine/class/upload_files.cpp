// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/sha256.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/upload_files.hpp>
#include <grader/engine/submission/location.hpp>
#include <grader/report/printable.hpp>

#include <algorithm>
#include <fstream>
#include <optional>
#include <set>

namespace grader {
namespace fs = std::filesystem;
namespace {

constexpr const char* nameless_upload = "%";  // a folder that the platform has made

// Such a file appears when the teacher looks into a folder, or opens a learner's file.
bool is_of_desktop(const std::string& name) {
  if (name.starts_with("~$") || name.starts_with(".~lock.") || name.ends_with('~')) return true;
  if (name.starts_with('.') && has(name, ".sw")) return true;  // Vim's
  return name == ".DS_Store" || name == "Thumbs.db" || name == "desktop.ini" ||
         name.starts_with("._");
}

bool is_folder_of_course(const Course& course, const std::string& inside) {
  if (!locate(course, inside + "/file").is_foreign) return false;
  const std::string path = "/" + inside;
  for (std::size_t at = 0; at != std::string::npos; at = path.find('/', at + 1))
    if (path.find('/', at + 1) != std::string::npos &&
        fs::is_directory(course.root / path.substr(at + 1)))
      return true;
  return false;
}

// Blackboard's receipts can give a file any name.
std::string name_of_copy(std::string name) {
  constexpr std::size_t name_bytes_max = 255;
  if (name.empty() || name == "." || name == "..") return nameless_upload;
  std::ranges::replace(name, '\0', '_');
  return name.substr(name.size() - std::min(name.size(), name_bytes_max));
}

[[noreturn]] void refuse_unreadable(const fs::path& file) {
  throw UsageError(say("class.unreadable", one_line(file.string())));
}

std::string digest_of_file(const fs::path& file) {
  if (!fs::is_regular_file(fs::symlink_status(file))) return "link";
  std::ifstream input(file, std::ios::binary);
  if (!input) refuse_unreadable(file);
  Sha256 hash;
  std::string piece(std::size_t{1} << 16U, '\0');
  while (input.read(piece.data(), std::ssize(piece)) || input.gcount() > 0)
    hash.add(std::string_view(piece).substr(0, static_cast<std::size_t>(input.gcount())));
  if (input.bad()) refuse_unreadable(file);
  return hash.hex();
}

std::string digest_of_lines(const std::multiset<std::string>& lines) {
  Sha256 hash;
  for (const std::string& line : lines) hash.add(fmt::format("{} {}\n", line.size(), line));
  return hash.hex();
}

// None if the archive can't be read whole. It then counts by its bytes.
std::optional<std::string> digest_of_archive(const std::string& name, const fs::path& file) {
  std::multiset<std::string> lines;
  try {
    for (const Entry& entry : read_uploads({{name, file}}, [](std::string_view) { return true; })) {
      if (entry.kind == Entry::Kind::broken || entry.large_bytes.size() != entry.large_size)
        return std::nullopt;
      Sha256 hash;
      hash.add(entry.text + entry.large_bytes);
      lines.insert(entry.name + " " + hash.hex());
    }
  } catch (const RefusedError&) {
    return std::nullopt;
  }
  return digest_of_lines(lines);
}

}  // namespace

UploadFiles::UploadFiles(const Course& course, const HandedIn& from) {
  for (std::size_t i = 0; i < from.uploads.size(); ++i) add(course, from.uploads[i], "files", i);
  for (std::size_t i = 0; i < from.typed.size(); ++i) add(course, from.typed[i], "typed", i);
}

void UploadFiles::add(const Course& course, const Upload& upload, const std::string& kind,
                      std::size_t number) {
  const fs::path copy = fs::path(kind) / fmt::format("{:05}", number) / name_of_copy(upload.name);
  // The name of a typed text has the learner's name in it.
  const auto name_for = [&](const std::string& name) {
    return kind == "typed" ? kind : kind + "/" + name;
  };
  if (!fs::is_directory(fs::symlink_status(upload.path))) {
    files_.push_back({name_for(upload.name), upload.path, copy});
    return;
  }
  folders_.push_back(copy);
  std::error_code error;
  std::size_t count = 0;  // intake refuses a folder with more than entries_max files
  for (fs::recursive_directory_iterator at(upload.path, error), end;
       !error && at != end && count <= entries_max; at.increment(error)) {
    const std::string inside = at->path().lexically_relative(upload.path).generic_string();
    if (fs::is_directory(at->symlink_status())) {
      if (is_unread_folder(inside) || is_folder_of_course(course, inside))
        at.disable_recursion_pending();
    } else if (!is_of_desktop(at->path().filename().string())) {
      files_.push_back({name_for(inside), at->path(), copy / inside});
      ++count;
    }
  }
  if (error) refuse_unreadable(upload.path);
}

std::string UploadFiles::digest(bool unpacks) const {
  const auto is_archive = [](const File& file) {
    return is_archive_name(file.name) && fs::is_regular_file(fs::symlink_status(file.source));
  };
  unpacks = unpacks && std::ranges::count_if(files_, is_archive) <= archives_max;
  std::multiset<std::string> lines;
  for (const File& file : files_) {
    std::optional<std::string> digest;
    if (unpacks && is_archive(file)) digest = digest_of_archive(file.name, file.source);
    lines.insert(file.name + " " + (digest ? *digest : digest_of_file(file.source)));
  }
  return digest_of_lines(lines);
}

void UploadFiles::copy_to(const fs::path& folder) const {
  for (const fs::path& empty : folders_) fs::create_directories(folder / empty);
  for (const File& file : files_) {
    const fs::path copy = folder / file.copy;
    fs::create_directories(copy.parent_path());
    if (!fs::is_regular_file(fs::symlink_status(file.source))) {
      fs::create_symlink("not-a-file", copy);  // intake treats a link and a device alike
      continue;
    }
    fs::copy_file(file.source, copy);
    fs::permissions(copy, fs::perms::owner_read | fs::perms::owner_write);
  }
}

void restore_files(const fs::path& folder, HandedIn& handed_in) {
  const auto uploads_in = [&](const char* kind) {
    std::set<fs::path> copies;
    std::error_code absent;
    for (const fs::directory_entry& numbered : fs::directory_iterator(folder / kind, absent))
      for (const fs::directory_entry& copy : fs::directory_iterator(numbered.path(), absent))
        if (copy.path().filename() != ".DS_Store") copies.insert(copy.path());
    std::vector<Upload> uploads;
    for (const fs::path& copy : copies)
      uploads.push_back({copy.filename() == nameless_upload ? "" : copy.filename().string(), copy});
    return uploads;
  };
  handed_in.uploads = uploads_in("files");
  handed_in.typed = uploads_in("typed");
}

}  // namespace grader
