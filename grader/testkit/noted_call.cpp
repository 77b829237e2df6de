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
constexpr std::size_t bytes_tail_columns = 36;
constexpr std::size_t call_columns_max = 56;

std::string byte_in_note(char letter) {
  const auto byte = static_cast<unsigned char>(letter);
  if (byte >= ' ' && byte <= '~' && byte != '\\') return {letter};
  std::array<char, 4> code{};
  std::snprintf(code.data(), code.size(), "\\%02x", byte);
  return code.data();
}

}  // namespace

void write_note(NoteText& text, const char* words) { text.words += words; }

void write_note(NoteText& text, const std::string& bytes) {
  std::string shown;
  for (std::size_t at = 0; at < bytes.size();) {
    const std::size_t run = std::min(bytes.find_first_not_of(bytes[at], at), bytes.size()) - at;
    const std::string byte = byte_in_note(bytes[at]);
    const bool is_long = run >= shortened_run_min;
    shown += is_long ? "{" + byte + "*" + std::to_string(run) + "}" : byte;
    at += is_long ? run : 1;
  }
  const bool is_cut = shown.size() > bytes_head_columns + bytes_tail_columns;
  if (is_cut)
    shown = shown.substr(0, bytes_head_columns) + " ... " +
            shown.substr(shown.size() - bytes_tail_columns);
  text.words += '"' + shown + '"';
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
