// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Log: what a node writes to standard error, an event a line: for people, or as JSON.
//
//   log("node 2 answers again");
//   log(seeing::LogLine{"a request was slow", {{"request", "1-17"}}});
//
// Thread rule: any thread; a line is written at once.
#pragma once

#include <server/observability/log_line.hpp>

#include <chrono>
#include <cstdint>
#include <cstdio>
#include <string>
#include <utility>

namespace patina::app {

inline std::uint64_t now_ms() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return static_cast<std::uint64_t>(
      std::chrono::duration_cast<std::chrono::milliseconds>(now).count());
}

class Log {
 public:
  explicit Log(bool is_json) : is_json_(is_json) {}

  void operator()(const seeing::LogLine& line) const {
    const std::uint64_t now = now_ms();
    const std::string text = (is_json_ ? as_json(line, now) : as_text(line, now)) + "\n";
    std::fwrite(text.data(), 1, text.size(), stderr);
    std::fflush(stderr);
  }
  void operator()(const std::string& sentence) const { (*this)(seeing::LogLine{sentence}); }

 private:
  bool is_json_;
};

}  // namespace patina::app
