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

#include <cstdint>
#include <istream>
#include <iterator>
#include <sstream>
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
    decode(line + std::string(std::istreambuf_iterator<char>(in_), {}));
    std::getline(decoded_, line);
  }

  void decode(const std::string& bytes) {
    const std::size_t high = bytes.front() == '\xFF' ? 1 : 0;
    const auto unit = [&](std::size_t at) -> std::uint32_t {
      return 256U * static_cast<unsigned char>(bytes[at + high]) +
             static_cast<unsigned char>(bytes[at + 1 - high]);
    };
    for (std::size_t at = 2; at + 1 < bytes.size(); at += 2) {
      std::uint32_t point = unit(at);
      if ((point & 0xFC00) == 0xD800 && at + 3 < bytes.size()) {  // a surrogate pair
        at += 2;
        point = 0x10000 + ((point & 0x3FF) << 10) + (unit(at) & 0x3FF);
      }
      put_utf8(point);
    }
  }

  void put_utf8(std::uint32_t point) {
    static constexpr std::uint32_t limits[] = {0x80, 0x800, 0x10000, 0x200000};
    static constexpr std::uint32_t leads[] = {0, 0xC0, 0xE0, 0xF0};
    int more = 0;
    while (more < 3 && point >= limits[more]) ++more;
    decoded_.put(static_cast<char>(leads[more] | (point >> (6 * more))));
    while (more-- > 0) decoded_.put(static_cast<char>(0x80 | ((point >> (6 * more)) & 0x3F)));
  }

  std::istream& in_;
  std::stringstream decoded_;
  bool is_first_ = true;
  bool is_utf16_ = false;
};

}  // namespace patina::storage
