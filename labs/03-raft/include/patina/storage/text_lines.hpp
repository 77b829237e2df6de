// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// TextLines: reads the lines of a text file, however an editor has saved it. The file may have CRLF
// line ends, and may begin with a UTF-8 or UTF-16 byte order mark. The reader removes the CRs and
// the mark, and converts UTF-16 to UTF-8.
//
// Interface:
//   TextLines lines(stream)   the stream must outlive `lines`
//   lines.read(line)          like std::getline; returns false at the end
// Thread rule: one thread.
#pragma once

#include <filesystem>
#include <istream>
#include <iterator>
#include <sstream>
#include <stdexcept>
#include <string>
#include <utility>

namespace patina::storage {

class TextLines {
 public:
  explicit TextLines(std::istream& in) : in_(in) {}

  bool read(std::string& line) {
    if (!std::getline(is_utf16_ ? decoded_ : in_, line)) return false;
    if (std::exchange(is_first_, false)) take_mark(line);
    if (line.ends_with('\r')) line.pop_back();
    return true;
  }

 private:
  void take_mark(std::string& line) {
    if (line.starts_with("\xEF\xBB\xBF")) line.erase(0, 3);
    is_utf16_ = line.starts_with("\xFF\xFE") || line.starts_with("\xFE\xFF");
    if (!is_utf16_) return;
    if (!in_.eof()) line += '\n';
    decoded_.str(from_utf16(line + std::string(std::istreambuf_iterator<char>(in_), {})));
    std::getline(decoded_, line);
  }

  // The standard library converts, because iconv would be one more library to link on some systems.
  // `bytes` begin with the mark. Invalid UTF-16 is returned as it is, so the caller rejects it.
  static std::string from_utf16(const std::string& bytes) {
    const std::size_t high = bytes.front() == '\xFF' ? 1 : 0;
    const auto byte = [&](std::size_t at) { return static_cast<unsigned char>(bytes[at]); };
    std::u16string units;
    for (std::size_t at = 2; at + 1 < bytes.size(); at += 2)
      units += static_cast<char16_t>(256 * byte(at + high) + byte(at + 1 - high));
    try {
      return std::filesystem::path(units).string();
    } catch (const std::runtime_error&) {
      return bytes;
    }
  }

  std::istream& in_;
  std::stringstream decoded_;
  bool is_first_ = true;
  bool is_utf16_ = false;
};

}  // namespace patina::storage
