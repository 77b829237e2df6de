// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/os/laptop.hpp>

#include <algorithm>
#include <cctype>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <new>
#include <string_view>

namespace grader::os {
namespace {

std::string value_of_variable(const char* name) {
  const char* const value = std::getenv(name);
  return value != nullptr ? value : "";
}

// A byte outside ASCII counts as a letter.
bool is_in_file_name(char c) {
  const auto byte = static_cast<unsigned char>(c);
  return std::isalnum(byte) != 0 || byte >= 0x80 || c == '_' || c == '-' || c == '.';
}

// Can an absolute path begin after this text? It cannot in <grader/course/text.hpp>, for example.
bool may_precede_path(std::string_view text) {
  if (text.empty()) return true;
  if (!is_in_file_name(text.back())) return text.back() != '/' && text.back() != '~';
  for (const std::string_view chinese_mark : {"：", "，", "。", "；", "、", "（", "“"})
    if (text.ends_with(chinese_mark)) return true;
  if (!text.ends_with('m')) return false;
  text.remove_suffix(1);  // of a colour's escape sequence, perhaps
  return text.substr(0, text.find_last_not_of("0123456789;") + 1).ends_with("\033[");
}

// The ASCII part of the path with which `text` begins, without a full stop after it.
std::string_view leading_path(std::string_view text) {
  const auto is_in_path = [](char c) {
    return c == '/' || (isascii(c) != 0 && is_in_file_name(c));
  };
  text = {text.begin(), std::find_if_not(text.begin(), text.end(), is_in_path)};
  return text.substr(0, text.find_last_not_of('.') + 1);
}

bool is_at_or_below(std::string_view path, const std::string& folder) {
  return path == folder || path.starts_with(folder + "/");
}

// The length of the mount point with which `text` begins. It is 0 if there is none, or if the path
// is in the volume. The volume's links, such as build/submit, lead out of it to the laptop.
std::size_t mount_point_length(std::string_view text) {
  static const std::string volume = value_of_variable("PATINA_VOLUME");
  static const std::string outputs = value_of_variable("PATINA_OUTPUTS");
  const std::string_view path = leading_path(text);
  for (const std::string* const build : {&volume, &outputs}) {
    const std::string mount_point = build->substr(0, build->rfind('/'));
    if (mount_point.empty() || !is_at_or_below(path, mount_point)) continue;
    std::error_code ignored;
    const std::string target = std::filesystem::weakly_canonical(path, ignored).string();
    return is_at_or_below(target, volume) ? 0 : mount_point.size();
  }
  return 0;
}

std::string with_laptop_paths(std::string_view text) {
  std::string converted;
  for (std::size_t at = 0; at < text.size();) {
    const bool may_be_path = text[at] == '/' && may_precede_path(text.substr(0, at));
    if (const std::size_t length = may_be_path ? mount_point_length(text.substr(at)) : 0) {
      converted += laptop_root();
      at += length;
    } else {
      converted += text[at++];
    }
  }
  return converted;
}

ssize_t write_converted(void* original, const char* data, std::size_t size) {
  auto* const stream = static_cast<std::FILE*>(original);
  const std::string text = with_laptop_paths({data, size});
  const bool is_written = std::fwrite(text.data(), 1, text.size(), stream) == text.size();
  return is_written && std::fflush(stream) == 0 ? static_cast<ssize_t>(size) : 0;
}

// The new stream is unbuffered, so the end of a buffer never cuts a path in two.
std::FILE* converting_stream(std::FILE* original) {
  std::FILE* const stream =
      ::fopencookie(original, "w", {nullptr, write_converted, nullptr, nullptr});
  if (stream == nullptr) throw std::bad_alloc();
  std::setvbuf(stream, nullptr, _IONBF, 0);
  return stream;
}

}  // namespace

std::string laptop_root() { return value_of_variable("PATINA_HOST_ROOT"); }

// In glibc, stdout and stderr are ordinary variables that a program may set.
void print_laptop_paths() {
  if (laptop_root().empty()) return;
  stdout = converting_stream(stdout);
  stderr = converting_stream(stderr);
}

}  // namespace grader::os
