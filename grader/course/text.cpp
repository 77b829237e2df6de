// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/machine_error.hpp>
#include <grader/course/text.hpp>

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <sstream>

namespace grader {

namespace fs = std::filesystem;

namespace {

void write_and_rename(const fs::path& file, std::string_view text, bool syncs) {
  std::error_code error;
  fs::create_directories(file.parent_path(), error);
  const fs::path aside = file.string() + ".new";
  const bool is_written = write_through(aside, text) && (!syncs || sync_to_disk(aside));
  if (is_written) fs::rename(aside, file, error);
  if (is_written && !error) return;
  fs::remove(aside, error);
  throw MachineError(say("course.unwritable", file.string()));
}

}  // namespace

std::string read_text(const fs::path& file) {
  std::ifstream in(file, std::ios::binary);
  if (!in || fs::is_directory(file)) throw CourseError(say("course.unreadable", file.string()));
  std::ostringstream text;
  text << in.rdbuf();  // in blocks: judge mode reads the whole course for each submission
  return std::move(text).str();
}

void write_text(const fs::path& file, std::string_view text) {
  write_and_rename(file, text, false);
}

void write_synced(const fs::path& file, std::string_view text) {
  // A new folder is itself a new entry of its parent.
  std::vector<fs::path> folders = {fs::absolute(file).parent_path()};
  std::error_code ignored;
  while (!fs::exists(folders.back(), ignored)) folders.push_back(folders.back().parent_path());
  write_and_rename(file, text, true);
  for (const fs::path& folder : folders) sync_to_disk(folder);  // some shared folders refuse it
}

bool sync_to_disk(const fs::path& path) {
  const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return false;
  const bool is_done = ::fsync(descriptor) == 0 || errno == EINVAL;  // a file system without it
  ::close(descriptor);
  return is_done;
}

bool has_content(const fs::path& file) {
  std::error_code absent;
  return fs::file_size(file, absent) > 0 && !absent;
}

bool is_link_or_stream(const fs::path& file) {
  std::error_code absent;
  const fs::file_status status = fs::symlink_status(file, absent);
  return fs::is_symlink(status) || fs::is_other(status);
}

bool write_through(const fs::path& file, std::string_view text) {
  std::ofstream out(file, std::ios::binary | std::ios::trunc);
  out.write(text.data(), static_cast<std::streamsize>(text.size()));
  out.close();
  return !out.fail();
}

std::vector<std::string> lines_of(std::string_view text) {
  std::vector<std::string> lines;
  while (!text.empty()) {
    const std::size_t end = text.find('\n');
    lines.emplace_back(text.substr(0, end));
    if (end == std::string_view::npos) break;
    text.remove_prefix(end + 1);
  }
  return lines;
}

bool has(std::string_view text, std::string_view part) { return text.contains(part); }

std::vector<fs::path> files_under(const fs::path& folder) {
  std::vector<fs::path> files;
  std::error_code ignored;
  if (!fs::is_directory(folder, ignored)) return files;
  for (const auto& item : fs::recursive_directory_iterator(folder))
    if (item.is_regular_file()) files.push_back(item.path());
  std::sort(files.begin(), files.end());
  return files;
}

std::string in_lower_case(std::string text) {
  for (char& c : text)
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  return text;
}

std::string without_margins(std::string_view text) {
  for (std::size_t before = 0; before != text.size();) {
    before = text.size();
    for (const std::string_view blank : {" ", "\t", "\n", "\u00A0", "\u3000"}) {
      if (text.starts_with(blank)) text.remove_prefix(blank.size());
      if (text.ends_with(blank)) text.remove_suffix(blank.size());
    }
  }
  return std::string(text);
}

std::vector<std::string> listed_words(std::string_view list) {
  std::vector<std::string> words(1);
  for (const char c : list) {
    if (c == ',' || c == ' ' || c == '\t')
      words.emplace_back();
    else
      words.back() += c;
  }
  std::erase(words, "");
  return words;
}

}  // namespace grader
