// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The format of a file of the node's log (node_log.hpp), and how to read it after a crash.
//
//   4 bytes   CRC-32C of all that follows
//   4 bytes   size of the payload; of a mark: mark_size
//   payload   of a mark: 8 bytes
//
// A mark says up to which byte its file was on disk when the mark was written. It is written after
// the sync, together with the next data. So if there is a break, and a later mark covers bytes
// after the break, the cause is damage and not a crash: synced data can't be read back.
//
// Interface:
//   append_frame(to, payload), append_mark(to, synced)
//   scan_log_file(text, visit)   calls visit(payload) for each record; returns a LogFileEnd:
//     end        the end of the last intact record
//     synced     up to here a mark says that everything was on disk
//     is_damaged is there a break that no crash explains?
// Numbers are written least byte first. Thread rule: pure functions.
#pragma once

#include <patina/storage/crc32c.hpp>

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

namespace patina::cluster {

namespace detail {

inline constexpr std::size_t frame_head_bytes = 8;
inline constexpr std::uint32_t mark_size = 0xffffffff;

template <class Number>
void append_number(std::string& to, Number number) {
  for (std::size_t i = 0; i < sizeof number; ++i) to += static_cast<char>(number >> (8 * i) & 255);
}
template <class Number>
Number number_at(std::string_view text, std::size_t at) {
  Number number = 0;
  for (std::size_t i = sizeof number; i-- > 0;)
    number = static_cast<Number>(number << 8 | static_cast<unsigned char>(text[at + i]));
  return number;
}

void append_checked(std::string& to, std::uint32_t size, std::string_view payload);

struct FrameAt {
  bool is_whole = false;
  bool is_mark = false;
  std::string_view payload;
};

FrameAt frame_at(std::string_view text, std::size_t at);

// Is there, after a break, a mark that speaks of bytes after it? Records may begin at any byte.
bool is_synced_behind(std::string_view text, std::size_t broken);

}  // namespace detail

void append_frame(std::string& to, std::string_view payload);

void append_mark(std::string& to, std::uint64_t synced);

struct LogFileEnd {
  std::uint64_t end = 0;
  std::uint64_t synced = 0;
  bool is_damaged = false;
};

// `visit` returns false for a payload that makes no sense: that is damage too.
template <class Visit>
LogFileEnd scan_log_file(std::string_view text, Visit&& visit) {
  LogFileEnd result;
  std::size_t at = 0;
  while (at < text.size()) {
    const detail::FrameAt frame = detail::frame_at(text, at);
    if (!frame.is_whole) {
      result.is_damaged = detail::is_synced_behind(text, at);
      break;
    }
    if (frame.is_mark)
      result.synced = std::max(result.synced, detail::number_at<std::uint64_t>(frame.payload, 0));
    else if (!visit(frame.payload))
      return {at, result.synced, true};
    at += detail::frame_head_bytes + frame.payload.size();
  }
  result.end = at;
  return result;
}

}  // namespace patina::cluster
