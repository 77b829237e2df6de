// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Words: a typed line as words, and bytes as people can read and type them.
//
// Interface:
//   split_words("put \"my key\" 7")   {"put", "my key", "7"}, or a sentence that says what is wrong
//   quoted(bytes)                     the way back: text stays text, and quotes stand where needed
//
// Within quotes \" \\ \n \t \r and \xNN stand for one byte each. Outside of them every character is
// itself, but for blanks. Text in UTF-8 is printed as it is; other bytes are printed as \xNN.
// Thread rule: pure functions.
#pragma once

#include <patina/base/unexpected.hpp>
#include <patina/result.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::shell {

namespace detail {

inline constexpr std::pair<char, char> escapes[] = {
    {'n', '\n'}, {'t', '\t'}, {'r', '\r'}, {'"', '"'}, {'\\', '\\'}};

int hex_digit(char digit);

// The byte that an escape stands for, which is taken off `text`: "n", or "x0a".
std::optional<char> take_escape(std::string_view& text);

// How many bytes at the beginning of `text` are one printable character in UTF-8; 0: none.
std::size_t character_size(std::string_view text);

}  // namespace detail

Result<std::vector<std::string>, std::string> split_words(std::string_view line);

std::string quoted(std::string_view bytes);

}  // namespace patina::shell
