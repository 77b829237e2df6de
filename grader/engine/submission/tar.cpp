// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// tar as bsdtar writes it for GNU's: a head of 512 bytes before each file, and the file in whole
// blocks. A name that is too long for the head stands in an entry of its own before it.
#include <grader/course/catalogue.hpp>
#include <grader/engine/submission/archive.hpp>

namespace grader {
namespace {

constexpr std::size_t block = 512;

std::string_view bytes_at(std::string_view bytes, std::size_t at, std::size_t count) {
  if (at > bytes.size() || count > bytes.size() - at)
    throw RefusedError(say("intake.damaged", say("intake.cut-off")));
  return bytes.substr(at, count);
}

std::string_view text_in(std::string_view field) { return field.substr(0, field.find('\0')); }

// A size of 8 GB or more is written in another way, and counts as zero: the next head then makes no
// sense. unpack() has no such file.
std::size_t octal_in(std::string_view field) {
  std::size_t value = 0;
  for (const char c : field) {
    if (c < '0' || c > '7') break;
    value = value * 8 + static_cast<std::size_t>(c - '0');
  }
  return value;
}

// The checksum is counted with blanks in its own place.
bool is_head(std::string_view head) {
  constexpr std::size_t sum_at = 148;
  constexpr std::size_t sum_size = 8;
  std::size_t sum = sum_size * ' ';
  for (std::size_t i = 0; i < head.size(); ++i)
    if (i < sum_at || i >= sum_at + sum_size) sum += static_cast<unsigned char>(head[i]);
  return sum == octal_in(head.substr(sum_at, sum_size));
}

Entry::Kind kind_of(char type) {
  if (type == '0') return Entry::Kind::file;
  return type == '1' || type == '2' ? Entry::Kind::link : Entry::Kind::other;
}

}  // namespace

std::vector<Entry> entries_of_tar(std::string_view bytes, const IsWanted& is_wanted) {
  std::vector<Entry> entries;
  std::string long_name;
  for (std::size_t at = 0; at + block <= bytes.size();) {
    const std::string_view head = bytes.substr(at, block);
    if (head.find_first_not_of('\0') == std::string_view::npos) break;  // the end
    if (!is_head(head)) throw RefusedError(say("intake.damaged", say("intake.cut-off")));
    const std::size_t size = octal_in(head.substr(124, 12));
    const std::string_view body = bytes_at(bytes, at + block, size);
    at += block + (size + block - 1) / block * block;
    const char type = head[156];
    if (type == 'L') long_name = text_in(body);
    if (type == 'L' || type == 'K') continue;  // K: where a link leads
    Entry entry{long_name.empty() ? std::string(text_in(head.substr(0, 100))) : long_name,
                kind_of(type), ""};
    long_name.clear();
    if (type == '5') continue;  // a folder
    if (entries.size() >= entries_max) throw RefusedError(say("intake.many", entries_max));
    if (entry.kind == Entry::Kind::file && is_wanted(entry.name)) {
      if (size > file_bytes_max && !is_archive_name(entry.name))
        entry = {entry.name, Entry::Kind::large, "", std::string(body), size};
      else
        entry.text = body;
    }
    entries.push_back(std::move(entry));
  }
  return entries;
}

}  // namespace grader
