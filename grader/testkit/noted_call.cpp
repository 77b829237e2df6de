// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <testkit/noted_call.hpp>

#include <algorithm>
#include <array>
#include <cstdio>
#include <string_view>

namespace testkit {
namespace {

constexpr std::size_t shortened_run_min = 12;
constexpr std::size_t bytes_head_columns = 72;
constexpr std::size_t tail_bytes = 12;
constexpr std::size_t call_columns_max = 56;

std::string byte_in_note(char letter) {
  const auto byte = static_cast<unsigned char>(letter);
  if (byte >= ' ' && byte <= '~' && byte != '\\') return {letter};
  std::array<char, 4> code{};
  std::snprintf(code.data(), code.size(), "\\%02x", byte);
  return code.data();
}

// Removes bytes from the front of `bytes` and returns their printable form. It stops when that text
// is `columns` wide.
std::string take_bytes(std::string_view& bytes, std::size_t columns) {
  std::string shown;
  while (!bytes.empty() && shown.size() < columns) {
    const std::size_t run = std::min(bytes.find_first_not_of(bytes.front()), bytes.size());
    const std::string byte = byte_in_note(bytes.front());
    const bool is_long = run >= shortened_run_min;
    shown += is_long ? "{" + byte + "*" + std::to_string(run) + "}" : byte;
    bytes.remove_prefix(is_long ? run : 1);
  }
  return shown;
}

}  // namespace

void write_note(NoteText& text, const char* words) { text.words += words; }

void write_note(NoteText& text, const std::string& bytes) {
  std::string_view rest = bytes;
  text.words += '"' + take_bytes(rest, bytes_head_columns);
  const bool is_cut = rest.size() > tail_bytes;
  if (is_cut) rest.remove_prefix(rest.size() - tail_bytes);
  text.words += (is_cut ? " ... " : "") + take_bytes(rest, std::string::npos) + '"';
  if (is_cut) text.add(" (", bytes.size(), " bytes)");
}

void write_note(NoteText& text, double number) {
  std::array<char, 32> digits{};
  std::snprintf(digits.data(), digits.size(), "%.10g", number);
  text.words += digits.data();
}

std::string call_and_result(const NoteText& call, const NoteText& result) {
  if (result.words.empty()) return call.words + " has not returned";
  const bool is_short = call.words.size() + result.words.size() <= call_columns_max;
  return call.words + (is_short ? " returns " : "\n  returns ") + result.words;
}

}  // namespace testkit
