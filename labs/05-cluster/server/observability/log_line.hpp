// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// LogLine: an event of a node, as a sentence for people and fields for programs.
//
// Interface:
//   LogLine line{"a request was slow", {{"request", "2-1761"}, {"ms", "212"}}};
//   as_text(line, now_ms)     2026-12-23T18:24:16.123Z a request was slow  request=2-1761 ms=212
//   as_json(line, now_ms)     {"time":"2026-12-23T18:24:16.123Z","what":"a request was slow",...}
//   time_text(ms)             milliseconds since 1970 in the form of RFC 3339
//
// An event is one line, whatever a key or another node's sentence has in it.
// Thread rule: pure functions.
#pragma once

#include <server/observability/text.hpp>

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::seeing {

struct LogLine {
  std::string what;
  std::vector<std::pair<std::string_view, std::string>> fields = {};
};

std::string time_text(std::uint64_t ms);

std::string as_text(const LogLine& line, std::uint64_t now_ms);

std::string as_json(const LogLine& line, std::uint64_t now_ms);

}  // namespace patina::seeing
