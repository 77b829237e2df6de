// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/mvcc/words.hpp>

namespace testkit::mvcc {

std::string printable(std::string_view bytes) {
  static constexpr char digits[] = "0123456789abcdef";
  std::string text;
  for (const char c : bytes) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte >= 0x20 && byte < 0x7f)
      text += c;
    else
      text.append({'\\', digits[byte / 16], digits[byte % 16]});
  }
  return text;
}

std::string short_text(std::string_view value) {
  if (value.size() < 20 || value.find_first_not_of(value[0]) != value.npos) return printable(value);
  return printable(value.substr(0, 1)) + "*" + std::to_string(value.size());
}

std::string long_text(const std::string& word) {
  const std::size_t star = word.find('*');
  return star == word.npos ? word : std::string(std::stoul(word.substr(star + 1)), word[0]);
}

std::string describe(const patina::mvcc::Lock& lock) {
  const std::string_view kind = is_held(lock) ? "held" : name_of(lock.kind);
  std::string text = "lock " + std::string(kind) + " " + to_string(lock.start);
  if (lock.short_value) text += " " + short_text(*lock.short_value);
  return text;
}

std::string describe(const patina::mvcc::Record& record) {
  std::string text = std::string(name_of(record.kind)) + " " + to_string(record.start);
  if (record.short_value) text += " " + short_text(*record.short_value);
  return text;
}

}  // namespace testkit::mvcc
