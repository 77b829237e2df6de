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

#include <chrono>
#include <cstdint>
#include <cstdio>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patina::seeing {

struct LogLine {
  std::string what;
  std::vector<std::pair<std::string_view, std::string>> fields = {};
};

inline std::string time_text(std::uint64_t ms) {
  using namespace std::chrono;
  const sys_time<milliseconds> at{milliseconds(static_cast<std::int64_t>(ms))};
  const auto day = floor<days>(at);
  const year_month_day date(day);
  const hh_mm_ss time(at - day);
  char text[64];
  std::snprintf(text, sizeof text, "%04d-%02u-%02uT%02d:%02d:%02d.%03dZ",
                static_cast<int>(date.year()), static_cast<unsigned>(date.month()),
                static_cast<unsigned>(date.day()), static_cast<int>(time.hours().count()),
                static_cast<int>(time.minutes().count()), static_cast<int>(time.seconds().count()),
                static_cast<int>(time.subseconds().count()));
  return text;
}

inline std::string as_text(const LogLine& line, std::uint64_t now_ms) {
  std::string text = time_text(now_ms) + " ";
  for (const char byte : line.what) text += detail::is_control(byte) ? ' ' : byte;
  std::string_view gap = "  ";
  for (const auto& [name, value] : line.fields) {
    text += std::exchange(gap, " ");
    text += name;
    text += "=" + shell::quoted(value);
  }
  return text;
}

inline std::string as_json(const LogLine& line, std::uint64_t now_ms) {
  std::string text = "{\"time\":\"" + time_text(now_ms) + "\",\"what\":" + json_text(line.what);
  for (const auto& [name, value] : line.fields) {
    text += ",\"";
    text += name;
    text += "\":" + json_text(value);
  }
  return text + "}";
}

}  // namespace patina::seeing
