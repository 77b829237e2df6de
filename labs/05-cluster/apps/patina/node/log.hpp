// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Log: what a node writes to standard error, an event a line: for people, or as JSON.
//
//   log("node 2 answers again");
//   log(seeing::LogLine{"a request was slow", {{"request", "1-17"}}});
//
// A thread of its own writes the lines, so a reader that stalls does not stall the node. Lines that
// do not fit into its queue of 1 MiB, or cannot be written, are dropped and counted.
// Thread rule: any thread.
#pragma once

#include <server/observability/log_line.hpp>

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>

namespace patina::app {

inline std::uint64_t now_ms() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return static_cast<std::uint64_t>(
      std::chrono::duration_cast<std::chrono::milliseconds>(now).count());
}

std::uint64_t dropped_log_lines();
// Appends the sentence, if any, and gives the reader a second for the rest. Returns `code`.
int end_log(int code, const std::string& sentence = "");
// Drops all later lines, and gives the reader a second for the earlier ones, so that the caller can
// write the last line itself. Safe in a signal handler, and without memory.
void close_log();

class Log {
 public:
  explicit Log(bool is_json) : is_json_(is_json) {}

  void operator()(const seeing::LogLine& line) const;
  void operator()(const std::string& sentence) const { (*this)(seeing::LogLine{sentence}); }

 private:
  bool is_json_;
};

}  // namespace patina::app
