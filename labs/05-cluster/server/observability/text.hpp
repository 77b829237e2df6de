// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Keys, values and sentences about them as text, for each place where a node shows them. What
// clients wrote can't become a tag, a field or a label there.
//
// Interface:
//   html_text(bytes)     between tags and within quotes of HTML and SVG
//   json_text(bytes)     a string of JSON, with its quotes
//   label_text(bytes)    a label's value in Prometheus' text format, without quotes
//   shown_key(bytes)     a key as people can type it (shell::quoted), cut off if it is long
//
// The results are UTF-8, whatever the bytes were: a byte that belongs to no character becomes the
// replacement character. To tell such keys apart, use shown_key first.
// Sources: HTML Standard, 13.1.2; XML 1.0, 2.2; RFC 8259, 7; prometheus.io, Exposition formats.
// Thread rule: pure functions.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace patina::seeing {

namespace detail {

inline bool is_control(char byte) { return (byte >= 0 && byte < 0x20) || byte == 0x7f; }

}  // namespace detail

std::string html_text(std::string_view bytes);

std::string json_text(std::string_view bytes);

std::string label_text(std::string_view bytes);

inline constexpr std::size_t shown_key_bytes_max = 64;

std::string shown_key(std::string_view key);

}  // namespace patina::seeing
