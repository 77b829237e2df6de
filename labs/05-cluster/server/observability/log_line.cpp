// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/observability/log_line.hpp>

#include <patina/shell/words.hpp>

#include <chrono>
#include <cstdio>

namespace patina::seeing {

std::string time_text(std::uint64_t ms) {
  using namespace std::chrono;
  // These declarations hide any helpers named `days` or `milliseconds` in a learner's code.
  using std::chrono::days, std::chrono::milliseconds;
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

std::string as_text(const LogLine& line, std::uint64_t now_ms) {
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

std::string as_json(const LogLine& line, std::uint64_t now_ms) {
  std::string text = "{\"time\":\"" + time_text(now_ms) + "\",\"what\":" + json_text(line.what);
  for (const auto& [name, value] : line.fields) {
    text += ",\"";
    text += name;
    text += "\":" + json_text(value);
  }
  return text + "}";
}

}  // namespace patina::seeing
