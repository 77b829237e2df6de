// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Parses the head of an HTTP request or response, which is its first line and its headers.
// Thread rule: pure functions.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace grader::workshop {

inline constexpr std::size_t head_bytes_max = 8 << 10;
inline constexpr std::size_t body_bytes_max = 64 << 10;

struct HttpHead {
  std::string first, second;  // "GET" and "/", or "HTTP/1.1" and "200"
  std::map<std::string, std::string> headers;
  std::size_t body_bytes = 0;
};

// `text` ends with the empty line after the headers. Returns nothing if it is malformed, or if it
// has a Transfer-Encoding header, as a chunked message does.
std::optional<HttpHead> parse_head(std::string_view text);

}  // namespace grader::workshop
